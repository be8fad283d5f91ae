package org.milena.broker.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.protocol.PrivateApiKey;

/** What the simulation's Kafka clients share: they find a leader in any broker's metadata, and reach it over the simulated network. */
final class SimClient {

    /** The clients' end of the network. */
    static final int HOST = 0;

    static final TopicPartition OFFSETS = new TopicPartition(OffsetsTopic.NAME, 0);
    static final TopicPartition TRANSACTIONS = new TopicPartition(TransactionTopic.NAME, 0);

    private static final long TIMEOUT_MS = 3_000;

    private final SimCluster cluster;
    private final ClusterHistory history;

    SimClient(SimCluster cluster, ClusterHistory history) {
        this.cluster = cluster;
        this.history = history;
    }

    /** The leader as a random broker knows it; null where either does not answer. */
    SimNode leader(TopicPartition partition) {
        SimNode asked = cluster.anyNode();
        TopicImage topic = asked.answers() ? asked.image().topic(partition.topic()) : null;
        SimNode leader = topic == null ? null : cluster.node(topic.partitions().get(partition.partition()).leader());
        return leader == null || !leader.answers() ? null : leader;
    }

    /**
     * Sends a request to a broker, which may be null. One of the two callbacks is called, once, and never before this returns.
     *
     * @param request makes it anew for each delivery, because brokers write into the records that they get
     * @param lost    there is no broker, or no answer in time; the request may still take effect
     */
    <T> void send(SimNode to, int version, Supplier<ApiMessage> request, Class<T> type, Consumer<T> answered, Runnable lost) {
        send(to, version, request, type, answer -> { }, answered, lost);
    }

    /** @param served sees each response as the broker sends it, even one that is lost or belongs to a duplicate of the request */
    <T> void send(SimNode to, int version, Supplier<ApiMessage> request, Class<T> type, Consumer<T> served, Consumer<T> answered, Runnable lost) {
        exchange(to, () -> {
            ApiMessage message = request.get();
            return to.serve(-1, ApiKeys.forId(message.apiKey()), (short) version, message).thenApply(SimPeers::copied).thenApply(answer -> {
                cluster.trace(() -> "broker " + to.id + " answers " + message + " with " + answer);
                served.accept(type.cast(answer));
                return type.cast(answer);
            });
        }, answered, lost);
    }

    /** Sends a request of the connector. */
    void send(SimNode to, PrivateApiKey api, Struct request, Consumer<Struct> answered, Runnable lost) {
        exchange(to, () -> to.serve(-1, api, request).whenComplete((answer, error) ->
                cluster.trace(() -> "broker " + to.id + " answers " + request + " with " + (error == null ? answer : error))), answered, lost);
    }

    private <T> void exchange(SimNode to, Supplier<CompletableFuture<T>> serve, Consumer<T> answered, Runnable lost) {
        if (to == null) {
            cluster.world.execute(lost);
            return;
        }
        AtomicBoolean isOver = new AtomicBoolean();
        Consumer<Runnable> once = outcome -> {
            if (!isOver.getAndSet(true)) {
                outcome.run();
            }
        };
        cluster.world.schedule(TIMEOUT_MS, () -> once.accept(lost));
        cluster.carry(HOST, to.id, () -> {
            if (to.running()) {
                serve.get().thenAccept(answer -> {
                    history.answers(to);
                    cluster.carry(to.id, HOST, () -> once.accept(() -> answered.accept(answer)));
                });
            }
        });
    }
}
