package org.milena.broker.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.LogRead;
import org.milena.protocol.PrivateApiKey;

/**
 * Sends one broker's requests to other brokers over the simulated network. A request without a response fails with a {@link DisconnectException}
 * after {@link #TIMEOUT_MS}; a broker that is down refuses the connection. Optional private requests fail as unsupported, except for
 * {@code UPDATE_SHARE_STATE}, {@code RETENTION_OFFSETS} and {@code FETCH_CACHED_CHUNK}.
 *
 * @param from the id of the sending broker
 * @param process the sender's process, which completes the futures; it completes none while it is hung or after it has ended
 */
record SimPeers(int from, SimThreads process, PeerListener listener, SimCluster cluster) implements InterBrokerSender {

    private static final long TIMEOUT_MS = 2_000;

    @Override
    public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
        cluster.requestObserver.accept(request);
        return send(broker, to -> to.serve(from, api, version, received(request, api, version)).thenApply(SimPeers::withCopiedRecords));
    }

    /** An append changes the offsets in its buffer, which a duplicate of the request must not see. */
    private static ApiMessage received(ApiMessage request, ApiKeys api, short version) {
        return api == ApiKeys.PRODUCE ? new ProduceRequestData(MessageUtil.toByteBufferAccessor(request, version), version) : request;
    }

    @Override
    public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
        PrivateApiKey api = PrivateApiKey.of(request);
        if (api.isOptional() && api != PrivateApiKey.UPDATE_SHARE_STATE && api != PrivateApiKey.RETENTION_OFFSETS
                && api != PrivateApiKey.FETCH_CACHED_CHUNK && api != PrivateApiKey.RECONCILE_PARTITIONS && api != PrivateApiKey.TAKE_RECOVERY_POINT) {
            return CompletableFuture.failedFuture(new UnsupportedVersionException("The simulated network carries no optional requests"));
        }
        boolean isCarried = cluster.privateRequestFilter.test(new SimCluster.PrivateRequest(from, broker, version, request));
        return send(broker, to -> isCarried ? to.serve(from, version, request) : new CompletableFuture<>());
    }

    private <T> CompletableFuture<T> send(int broker, Function<SimNode, CompletableFuture<T>> serve) {
        CompletableFuture<T> future = new CompletableFuture<>();
        SimNode to = cluster.node(broker);
        process.schedule(TIMEOUT_MS, () -> future.completeExceptionally(DisconnectException.INSTANCE));
        cluster.transmit(from, broker, () -> {
            if (to == null || !to.running()) {
                cluster.transmit(broker, from, () -> process.execute(() -> {
                    future.completeExceptionally(new DisconnectException("refused"));
                    listener.onConnectionRefused(broker);
                }));
                return;
            }
            serve.apply(to).whenComplete((response, error) -> cluster.transmit(broker, from, () -> process.execute(() -> {
                if (error == null) {
                    future.complete(response);
                } else {
                    future.completeExceptionally(error);
                }
            })));
        });
        return future;
    }

    /**
     * Replaces the log ranges in a Fetch or ShareFetch response with copies of their bytes, as sending it would. The leader's log may change before
     * the response arrives.
     */
    static ApiMessage withCopiedRecords(ApiMessage message) {
        if (message instanceof FetchResponseData response) {
            response.responses().forEach(topic -> topic.partitions().forEach(partition -> {
                if (partition.records() instanceof LogRead read) {
                    partition.setRecords(copy(read));
                }
            }));
        } else if (message instanceof ShareFetchResponseData response) {
            response.responses().forEach(topic -> topic.partitions().forEach(partition -> {
                if (partition.records() instanceof LogRead read) {
                    partition.setRecords(copy(read));
                }
            }));
        }
        return message;
    }

    /** Copies the range into memory, and releases it. */
    static MemoryRecords copy(LogRead read) {
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        try {
            while (bytes.hasRemaining() && read.read(bytes, bytes.position()) > 0) {
                // Each read advances the buffer's position.
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            read.release();
        }
        return MemoryRecords.readableRecords(bytes.flip());
    }
}
