package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;

/**
 * The clients of one {@link ReplicationSimulation}: plain, idempotent and transactional producers, consumers of both isolation levels, and a consumer
 * group whose protocol depends on the seed. The plain and idempotent producers append directly to the leader; the other clients use the simulated
 * network. Clients submit their checks to the {@link ClusterHistory}, which runs them after the step.
 */
final class SimWorkload {

    private final SimCluster cluster;
    private final Random random;
    private final ClusterHistory history;
    private final StaleLeaderCheck replacedLeaders;
    private final SimClient client;
    private final List<SimProducer> producers = new ArrayList<>();
    private final SimTransactionalProducer transactional;
    private final List<SimConsumer> consumers = new ArrayList<>();
    private final List<SimGroupMember> members = new ArrayList<>();
    private int nextRecordNumber;
    private boolean hasGroupOffset;

    SimWorkload(SimCluster cluster, ClusterHistory history, StaleLeaderCheck replacedLeaders) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.history = history;
        this.replacedLeaders = replacedLeaders;
        client = new SimClient(cluster, history);
        transactional = new SimTransactionalProducer(client, history, PARTITIONS, random);
        int protocol = random.nextInt(3);
        for (TopicPartition partition : PARTITIONS) {
            producers.add(new SimProducer(1_000 + partition.partition()));
            members.add(switch (protocol) {
                case 0 -> new SimClassicMember(client, history);
                case 1 -> new SimConsumerMember(client, history, "member-" + members.size());
                default -> new SimStreamsMember(client, history, "member-" + members.size());
            });
            for (IsolationLevel isolation : IsolationLevel.values()) {
                consumers.add(new SimConsumer(client, history, partition, isolation));
            }
        }
    }

    void setTransactionalBatches(SimTransactionalProducer.Batches batches) {
        transactional.setBatches(batches);
    }

    /** Lets two randomly chosen clients send a request. Does not advance the time. */
    void step() {
        switch (random.nextInt(6)) {
            case 0 -> pickRandom(consumers).poll();
            case 1 -> pickRandom(members).commit(random);
            case 2, 3 -> produceIdempotently(pickRandom(PARTITIONS), true);
            default -> produce(pickRandom(PARTITIONS));
        }
        if (random.nextBoolean()) {
            transactional.poll();
        } else {
            pickRandom(members).poll();
        }
    }

    /** Lets a consumer fetch small pieces. If it has read all, it first returns to an earlier offset, which may be one that was deleted. */
    void reread() {
        int index = random.nextInt(consumers.size());
        SimConsumer consumer = consumers.get(index);
        if (consumer.hasReadAll() || random.nextInt(20) == 0) {
            PartitionHistory records = history.of(PARTITIONS.get(index / IsolationLevel.values().length));
            long start = Math.max(0, records.deletableBelow() - 1);
            consumer.seek(random.nextBoolean() ? start : random.nextLong(start, records.committed().size() + 1), 1 + random.nextInt(1_000));
        }
        consumer.poll();
    }

    /** Checks that a transaction commits, and that consumers at the end of the logs receive it. */
    void awaitTailProgress(BiConsumer<String, BooleanSupplier> await) {
        seekAll(records -> records.committed().size());
        awaitTransaction(await);
        awaitConsumers(await);
    }

    /** Checks that all records that may not be deleted can be read. */
    void awaitRereading(BiConsumer<String, BooleanSupplier> await) {
        seekAll(PartitionHistory::deletableBelow);
        awaitConsumers(await);
    }

    private void seekAll(ToLongFunction<PartitionHistory> offset) {
        for (int index = 0; index < consumers.size(); index++) {
            consumers.get(index).seek(offset.applyAsLong(history.of(PARTITIONS.get(index / IsolationLevel.values().length))), 1 << 20);
        }
    }

    private void awaitTransaction(BiConsumer<String, BooleanSupplier> await) {
        long transactions = history.transactions.commits();
        await.accept("a transaction", attemptUnless(() -> history.transactions.commits() > transactions && transactional.isBetweenTransactions(),
                transactional::poll));
        await.accept("all markers", () -> !history.transactions.anyOpen());
    }

    private void awaitConsumers(BiConsumer<String, BooleanSupplier> await) {
        await.accept("the consumers",
                attemptUnless(() -> consumers.stream().allMatch(SimConsumer::hasReadAll), () -> consumers.forEach(SimConsumer::poll)));
    }

    private <T> T pickRandom(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    /** Returns null if the node is null or does not lead the partition. */
    private static Partition leaderReplica(SimNode node, TopicPartition partition) {
        return node == null ? null : node.replicas.led(partition.topic(), partition.partition());
    }

    /** Appends one record without idempotence. The history checks an acknowledgement only with {@code acks=all}, as others may be lost. */
    private void produce(TopicPartition partition) {
        SimNode node = client.leader(partition);
        Partition leader = leaderReplica(node, partition);
        if (leader == null) {
            return;
        }
        String value = "r" + nextRecordNumber++;
        int acks = random.nextInt(5) == 0 ? 1 : -1;
        long offset = leader.log().logEndOffset();
        try {
            leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))).buffer(), AppendOrigin.CLIENT, acks,
                    error -> {
                        if (error == null && acks < 0) {
                            history.onResponse(node);
                            history.checkLater(() -> history.of(partition).onAcknowledged(offset, value));
                        }
                    });
            cluster.trace(() -> value + " at " + offset + " of " + leader);
            replacedLeaders.onAppend(node, leader);
        } catch (ApiException rejected) {
            // A real client would retry. This record was not acknowledged, so there is nothing to check.
        }
    }

    private void produceIdempotently(TopicPartition partition, boolean maySendNew) {
        Partition leader = leaderReplica(client.leader(partition), partition);
        if (leader != null) {
            producers.get(partition.partition()).send(leader, cluster.world.nanoTime(), maySendNew);
        }
    }

    /** The number of acknowledged offset commits of all group members. */
    int commitCount() {
        return members.stream().mapToInt(SimGroupMember::commitCount).sum();
    }

    /**
     * Checks that every kind of client can finish its work, and that the log has each idempotent producer's records exactly once and in order. Must
     * be called after all faults have been repaired.
     *
     * @param await takes a description and a condition, and advances the time until the condition holds; fails if that takes too long
     */
    void finish(BiConsumer<String, BooleanSupplier> await) {
        for (TopicPartition partition : PARTITIONS) {
            SimProducer producer = producers.get(partition.partition());
            await.accept("the idempotent producer of " + partition,
                    attemptUnless(producer::isDone, () -> produceIdempotently(partition, false)));
        }
        awaitTransaction(await);
        await.accept("the transactions' offset", attemptUnless(() -> hasGroupOffset, this::fetchGroupOffset));
        for (SimGroupMember member : members) {
            int commits = member.commitCount();
            await.accept("a member's commit", attemptUnless(() -> member.commitCount() > commits, () -> {
                members.forEach(SimGroupMember::poll);
                member.commit(random);
            }));
        }
        awaitConsumers(await);
        for (TopicPartition partition : PARTITIONS) {
            SimProducer producer = producers.get(partition.partition());
            List<String> logged = history.of(partition).committed().stream().map(LogEntry::value).filter(producer::isOwnValue).toList();
            Invariant.IDEMPOTENCE.check(logged.equals(producer.sentValues()), () -> partition + " has " + logged + " of " + producer.sentValues());
        }
    }

    /** Returns a condition that tests {@code done}, and makes one attempt each time it is false. */
    private static BooleanSupplier attemptUnless(BooleanSupplier done, Runnable attempt) {
        return () -> {
            if (done.getAsBoolean()) {
                return true;
            }
            attempt.run();
            return false;
        };
    }

    private void fetchGroupOffset() {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroupId(SimTransactionalProducer.GROUP).setRequireStable(true)
                .setTopics(List.of(new OffsetFetchRequestTopic().setName(ReplicationSimulation.TOPIC).setPartitionIndexes(List.of(0))));
        client.send(client.leader(SimClient.OFFSETS), 7, () -> request, OffsetFetchResponseData.class, response -> {
            if (response.errorCode() == Errors.NONE.code() && response.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                hasGroupOffset = true;
                history.checkLater(() -> history.transactions.checkGroupOffset(response.topics().get(0).partitions().get(0).committedOffset()));
            }
        }, () -> { });
    }
}
