package org.milena.broker.handler.transaction;

import static org.milena.protocol.schema.ResourceManagerSchemas.NAME;
import static org.milena.protocol.schema.ResourceManagerSchemas.PROCESS;
import static org.milena.protocol.schema.ResourceManagerSchemas.REQUEST;
import static org.milena.protocol.schema.ResourceManagerSchemas.RESPONSE;
import static org.milena.protocol.schema.ResourceManagerSchemas.SERVER;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.Peers;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.protocol.PrivateApiKey;

/** Finds out which process uses a resource manager's name at the other brokers of the cluster. */
public final class OtherNames {

    private final int self;
    private final Supplier<MetadataImage> metadata;
    private final Peers peers;

    public OtherNames(int self, Supplier<MetadataImage> metadata, Peers peers) {
        this.self = self;
        this.metadata = metadata;
        this.peers = peers;
    }

    /** Whether another process has the name at any other broker. One that can't be asked has no connections either, as far as can be told. */
    CompletableFuture<Boolean> areTaken(String name, String process) {
        List<CompletableFuture<Boolean>> answers = metadata.get().brokers().stream().filter(broker -> broker.id() != self)
                .map(broker -> peers.send(broker.id(), PrivateApiKey.FIND_RESOURCE_MANAGER, new Struct(REQUEST).set(NAME.name, name))
                        .thenApply(answer -> answer.getString(PROCESS.name) != null && !answer.getString(PROCESS.name).equals(process))
                        .exceptionally(unreachable -> false)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().anyMatch(CompletableFuture::join));
    }

    /** Which other brokers are in a server of that name. */
    CompletableFuture<List<Integer>> inServersCalled(String name) {
        List<CompletableFuture<Integer>> answers = metadata.get().brokers().stream().map(BrokerImage::id).filter(broker -> broker != self)
                .map(broker -> peers.send(broker, PrivateApiKey.FIND_RESOURCE_MANAGER, new Struct(REQUEST).set(NAME.name, name))
                        .thenApply(answer -> (boolean) answer.get(SERVER.name) ? broker : self).exceptionally(unreachable -> self)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).filter(broker -> broker != self).toList());
    }

    /**
     * Answers another broker.
     *
     * @param server the name of the server around this one, or null
     */
    public static Struct answer(ResourceManagerNames names, String server, Struct request) {
        String name = request.getString(NAME.name);
        return new Struct(RESPONSE).set(PROCESS.name, names.holder(name)).set(SERVER.name, name.equals(server));
    }
}
