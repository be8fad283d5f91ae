package org.milena.broker.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.LogRead;
import org.milena.protocol.PrivateApiKey;

/** The network as one node of the simulation sees it. */
record SimPeers(int from, SimThreads here, PeerListener listener, SimCluster cluster) implements Peers {

    private static final long TIMEOUT_MS = 2_000;

    @Override
    public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
        cluster.observer.accept(request);
        return send(broker, to -> to.serve(from, api, version, request).thenApply(SimPeers::copied));
    }

    @Override
    public CompletableFuture<Struct> send(int broker, PrivateApiKey api, Struct request) {
        if (api.isOptional() && api != PrivateApiKey.UPDATE_SHARE_STATE) {
            return CompletableFuture.failedFuture(new UnsupportedVersionException("The simulated network carries no optional requests"));
        }
        boolean isCarried = cluster.carries.test(new SimCluster.PrivateRequest(from, broker, api, request));
        return send(broker, to -> isCarried ? to.serve(from, api, request) : new CompletableFuture<>());
    }

    private <T> CompletableFuture<T> send(int broker, Function<SimNode, CompletableFuture<T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        SimNode to = cluster.node(broker);
        here.schedule(TIMEOUT_MS, () -> answer.completeExceptionally(DisconnectException.INSTANCE));
        cluster.carry(from, broker, () -> {
            if (to == null || !to.running()) {
                cluster.carry(broker, from, () -> here.execute(() -> {
                    answer.completeExceptionally(new DisconnectException("refused"));
                    listener.refused(broker);
                }));
                return;
            }
            request.apply(to).whenComplete((done, error) -> cluster.carry(broker, from, () -> here.execute(() -> {
                if (error == null) {
                    answer.complete(done);
                } else {
                    answer.completeExceptionally(error);
                }
            })));
        });
        return answer;
    }

    /** As they come over the network: the leader's log may have changed when they arrive. */
    static ApiMessage copied(ApiMessage answer) {
        if (answer instanceof FetchResponseData response) {
            response.responses().forEach(topic -> topic.partitions().forEach(partition -> {
                if (partition.records() instanceof LogRead read) {
                    partition.setRecords(copy(read));
                }
            }));
        } else if (answer instanceof ShareFetchResponseData response) {
            response.responses().forEach(topic -> topic.partitions().forEach(partition -> {
                if (partition.records() instanceof LogRead read) {
                    partition.setRecords(copy(read));
                }
            }));
        }
        return answer;
    }

    /** Reads the range, and releases it. */
    static MemoryRecords copy(LogRead read) {
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        try {
            while (bytes.hasRemaining() && read.read(bytes, bytes.position()) > 0) {
                // reads on
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            read.release();
        }
        return MemoryRecords.readableRecords(bytes.flip());
    }
}
