package org.milena.broker.handler.transaction;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.protocol.message.FindResourceManagerRequestData;
import org.milena.protocol.message.FindResourceManagerResponseData;

/**
 * Asks the other brokers of the cluster whether a name is in use for XA transactions. One FindResourceManager request answers two questions: which
 * application server process uses the name for its resource manager (see {@link ResourceManagerNames}), and whether the name is the XA node name of
 * the application server that hosts the queried broker.
 */
public final class RemoteNameLookup {

    private final int brokerId;
    private final Supplier<MetadataImage> metadata;
    private final InterBrokerSender peers;

    public RemoteNameLookup(int brokerId, Supplier<MetadataImage> metadata, InterBrokerSender peers) {
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.peers = peers;
    }

    /** Returns whether a process other than {@code process} holds the name on any other broker. An unreachable broker counts as no. */
    CompletableFuture<Boolean> isHeldByOtherProcess(String name, String process) {
        List<CompletableFuture<Boolean>> responses = metadata.get().brokers().stream().filter(broker -> broker.id() != brokerId)
                .map(broker -> peers.send(broker.id(), request(name), FindResourceManagerResponseData.class)
                        .thenApply(response -> response.process() != null && !response.process().equals(process))
                        .exceptionally(unreachable -> false)).toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(done -> responses.stream().anyMatch(CompletableFuture::join));
    }

    /** Returns the ids of the other brokers whose application server has this XA node name. Unreachable brokers are left out. */
    CompletableFuture<List<Integer>> brokersWithServerName(String name) {
        // This broker's own id stands for "no match", and is filtered out at the end.
        List<CompletableFuture<Integer>> responses = metadata.get().brokers().stream().map(BrokerImage::id).filter(broker -> broker != brokerId)
                .map(broker -> peers.send(broker, request(name), FindResourceManagerResponseData.class)
                        .thenApply(response -> response.server() ? broker : brokerId)
                        .exceptionally(unreachable -> brokerId)).toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(done -> responses.stream().map(CompletableFuture::join).filter(broker -> broker != brokerId).toList());
    }

    /**
     * Builds the response to another broker's FindResourceManager request.
     *
     * @param serverName the XA node name of the application server that hosts this broker, or null
     */
    public static FindResourceManagerResponseData buildResponse(ResourceManagerNames names, String serverName,
            FindResourceManagerRequestData request) {
        String name = request.resourceManager();
        return new FindResourceManagerResponseData().setProcess(names.holder(name)).setServer(name.equals(serverName));
    }

    private static FindResourceManagerRequestData request(String name) {
        return new FindResourceManagerRequestData().setResourceManager(name);
    }
}
