package org.milena.broker.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.TransactionTopic;

/**
 * The transport that the simulated Kafka clients share. It looks up leaders in the metadata of a random broker, and sends requests over the simulated
 * network, which may drop, delay or duplicate them. It does not retry; that is up to the caller.
 */
final class SimClient {

    /** The id of all clients on the simulated network. Broker ids start at 1. */
    static final int HOST = 0;

    /** The only partitions of the two coordinator topics. Their leaders are the group coordinator and the transaction coordinator. */
    static final TopicPartition OFFSETS = new TopicPartition(OffsetsTopic.NAME, 0);
    static final TopicPartition TRANSACTIONS = new TopicPartition(TransactionTopic.NAME, 0);

    private static final long TIMEOUT_MS = 3_000;

    private final SimCluster cluster;
    private final ClusterHistory history;

    SimClient(SimCluster cluster, ClusterHistory history) {
        this.cluster = cluster;
        this.history = history;
    }

    /** Returns the leader according to a random broker's metadata, or null if it names none or if either broker is down or hung. */
    SimNode leader(TopicPartition partition) {
        SimNode metadataBroker = cluster.randomNode();
        TopicImage topic = metadataBroker.isResponsive() ? metadataBroker.image().topic(partition.topic()) : null;
        SimNode leader = topic == null ? null : cluster.node(topic.partitions().get(partition.partition()).leader());
        return leader == null || !leader.isResponsive() ? null : leader;
    }

    /**
     * Sends a Kafka request to a broker. Exactly one of the two callbacks is called, once, and never before this method returns.
     *
     * @param to           the broker, or null if none was found
     * @param request      called for each delivery, because a broker modifies the record batches that it receives
     * @param onNoResponse called if {@code to} is null or the request times out; a request that timed out may still take effect
     */
    <T> void send(SimNode to, int version, Supplier<ApiMessage> request, Class<T> type, Consumer<T> onResponse, Runnable onNoResponse) {
        send(to, version, request, type, response -> { }, onResponse, onNoResponse);
    }

    /** @param onServed receives each response when the broker sends it, even one that is then lost or that belongs to a duplicate of the request */
    <T> void send(SimNode to, int version, Supplier<ApiMessage> request, Class<T> type, Consumer<T> onServed, Consumer<T> onResponse,
                  Runnable onNoResponse) {
        exchange(to, () -> {
            ApiMessage message = request.get();
            return to.serve(-1, ApiKeys.forId(message.apiKey()), (short) version, message).thenApply(SimPeers::withCopiedRecords)
                    .thenApply(response -> {
                cluster.trace(() -> "broker " + to.id + " answers " + message + " with " + response);
                runCheck(() -> onServed.accept(type.cast(response)));
                return type.cast(response);
            });
        }, onResponse, onNoResponse);
    }

    /** Sends one of Milena's private requests, as the JCA connector does. A request that fails with an exception gets no response, and times out. */
    <R extends ApiMessage> void send(SimNode to, int version, ApiMessage request, Class<R> responseType, Consumer<R> onResponse,
            Runnable onNoResponse) {
        exchange(to, () -> to.serve(-1, version, request).thenApply(responseType::cast).whenComplete((response, error) ->
                cluster.trace(() -> "broker " + to.id + " answers " + request + " with " + (error == null ? response : error))),
                onResponse, onNoResponse);
    }

    private <T> void exchange(SimNode to, Supplier<CompletableFuture<T>> serve, Consumer<T> onResponse, Runnable onNoResponse) {
        if (to == null) {
            cluster.world.execute(onNoResponse);
            return;
        }
        AtomicBoolean isCompleted = new AtomicBoolean();
        Consumer<Runnable> once = outcome -> {
            if (!isCompleted.getAndSet(true)) {
                outcome.run();
            }
        };
        cluster.world.schedule(TIMEOUT_MS, () -> once.accept(onNoResponse));
        cluster.transmit(HOST, to.id, () -> {
            if (to.running()) {
                serve.get().thenAccept(response -> {
                    runCheck(() -> history.onResponse(to));
                    cluster.transmit(to.id, HOST, () -> once.accept(() -> onResponse.accept(response)));
                });
            }
        });
    }

    /** Runs a check in a future's callback. The future would swallow a failure, so the simulation's next task throws it. */
    private void runCheck(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException | AssertionError e) {
            cluster.world.execute(() -> {
                throw new AssertionError(e);
            });
            throw e;
        }
    }
}
