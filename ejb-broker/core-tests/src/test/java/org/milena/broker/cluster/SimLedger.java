package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.BranchAction;

/**
 * The clients whose work a recovery point must not tear. Transfers are XA branches that write to two topics, and some stay in doubt for a while. A
 * reader commits the high watermark that it has seen, so its offset is an effect that must not be restored without its cause.
 */
final class SimLedger {

    private enum Step { INIT, DEBIT, CREDIT, PREPARE, END, DONE }

    static final List<String> TOPICS = List.of("debits", "credits");
    static final String READER = "reader";

    private static final long TIMEOUT_MS = 2_000;
    private static final int CONCURRENT_TRANSFERS = 2;

    /** One branch and its transaction manager. */
    private final class Transfer {
        private final SimBranch branch = new SimBranch("transfer-" + cluster.world.millis() + "-" + started++);
        private Step step = Step.INIT;
        private long dueMs;
        /** Counts the requests, so that a late response is ignored. */
        private int attempt;
        private boolean commits;
        private long preparedMs = Long.MAX_VALUE;

        private void poll() {
            if (cluster.world.millis() < dueMs) {
                return;
            }
            switch (step) {
                case INIT -> send(TransactionTopic.NAME, branch::init, this::initialized);
                case DEBIT -> produce(TOPICS.get(0), Step.CREDIT);
                case CREDIT -> produce(TOPICS.get(1), Step.PREPARE);
                case PREPARE -> send(TransactionTopic.NAME, node -> branch.request(node, BranchAction.PREPARE), this::voted);
                case END -> send(TransactionTopic.NAME, node -> branch.request(node, commits ? BranchAction.COMMIT : BranchAction.ROLLBACK),
                        this::ended);
                case DONE -> { }
            }
        }

        private <T> void send(String topic, Function<SimNode, CompletableFuture<T>> request, Consumer<T> onResponse) {
            leader(topic).ifPresent(node -> {
                int sent = ++attempt;
                dueMs = cluster.world.millis() + TIMEOUT_MS;
                request.apply(node).thenAcceptAsync(response -> {
                    if (sent == attempt) {
                        Step before = step;
                        dueMs = 0;
                        onResponse.accept(response);
                        if (step != before && random.nextBoolean()) {
                            poll();
                        }
                    }
                }, cluster.world);
            });
        }

        private void initialized(Errors error) {
            if (error == Errors.NONE) {
                repeatsProducerId |= byProducer.put(branch.producerId(), this) != null;
                step = Step.DEBIT;
            }
        }

        private void produce(String topic, Step next) {
            send(topic, node -> branch.produce(node, node.image().topic(topic).id()), error -> {
                boolean retries = error.exception() instanceof RetriableException && random.nextInt(5) > 0;
                step = error == Errors.NONE ? next : retries ? step : Step.END;
            });
        }

        private void voted(XaAnswer vote) {
            step = Step.END;
            if (vote == XaAnswer.OK) {
                preparedMs = cluster.world.millis();
                commits = random.nextInt(4) > 0;
                dueMs = preparedMs + random.nextInt(random.nextInt(4) == 0 ? 1_500 : 100);
            }
        }

        private void ended(XaAnswer answer) {
            if (answer != XaAnswer.UNAVAILABLE) {
                step = Step.DONE;
                committedCount += commits && answer == XaAnswer.OK ? 1 : 0;
            }
        }
    }

    private final SimCluster cluster;
    private final Random random;
    private final List<Transfer> running = new ArrayList<>();
    private final Map<Long, Transfer> byProducer = new HashMap<>();
    /** The reader's offsets, by the time of their acknowledgement. */
    private final NavigableMap<Long, Long> readerOffsets = new TreeMap<>();
    private long readerPosition;
    private int started;
    private int committedCount;
    private boolean repeatsProducerId;

    SimLedger(SimCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
    }

    /** Any broker that takes itself for the leader of partition 0. */
    private Optional<SimNode> leader(String topic) {
        List<SimNode> leaders = cluster.nodes.stream().filter(node -> node.isResponsive() && node.replicas.led(topic, 0) != null).toList();
        return leaders.isEmpty() ? Optional.empty() : Optional.of(leaders.get(random.nextInt(leaders.size())));
    }

    void step() {
        Invariant.RECOVERY_POINT.check(!repeatsProducerId, () -> "a producer id was issued twice");
        running.removeIf(transfer -> transfer.step == Step.DONE);
        if (running.size() < CONCURRENT_TRANSFERS) {
            running.add(new Transfer());
        }
        running.forEach(Transfer::poll);
        if (random.nextInt(3) == 0) {
            read();
        }
    }

    private void read() {
        leader(ReplicationSimulation.TOPIC).map(node -> node.replicas.led(ReplicationSimulation.TOPIC, 0))
                .ifPresent(leader -> readerPosition = Math.max(readerPosition, leader.highWatermark()));
        long offset = readerPosition;
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(READER).setTopics(List.of(
                new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(ReplicationSimulation.TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition().setCommittedOffset(offset)))));
        leader(OffsetsTopic.NAME).ifPresent(node -> node.serve(-1, ApiKeys.OFFSET_COMMIT, (short) 9, request).thenAccept(response -> {
            if (((OffsetCommitResponseData) response).topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                readerOffsets.put(cluster.world.millis(), offset);
            }
        }));
    }

    int committedCount() {
        return committedCount;
    }

    Set<Long> producerIds() {
        return byProducer.keySet();
    }

    /** The decision of the transaction manager; empty for a producer of another client. */
    Optional<Boolean> commits(long producerId) {
        return Optional.ofNullable(byProducer.get(producerId)).map(transfer -> transfer.commits);
    }

    /** The producer ids of the transfers that were prepared before this time, and were to commit. */
    List<Long> promisedBefore(long timeMs) {
        return byProducer.entrySet().stream().filter(each -> each.getValue().commits && each.getValue().preparedMs < timeMs).map(Map.Entry::getKey)
                .toList();
    }

    /** -1 if none was acknowledged. */
    long readerOffsetBefore(long timeMs) {
        return Optional.ofNullable(readerOffsets.lowerEntry(timeMs)).map(Map.Entry::getValue).orElse(-1L);
    }
}
