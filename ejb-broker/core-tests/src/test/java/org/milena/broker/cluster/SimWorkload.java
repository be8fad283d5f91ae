package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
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

/** All clients of one simulated history: plain, idempotent and transactional producers, consumers of both isolation levels, and a group. */
final class SimWorkload {

    private final SimCluster cluster;
    private final Random random;
    private final ClusterHistory history;
    private final ReplacedLeaders replaced;
    private final SimClient client;
    private final List<SimProducer> producers = new ArrayList<>();
    private final SimTransactionalProducer transactional;
    private final List<SimConsumer> consumers = new ArrayList<>();
    private final List<SimGroupMember> members = new ArrayList<>();
    private int number;
    private boolean hasGroupOffset;

    SimWorkload(SimCluster cluster, ClusterHistory history, ReplacedLeaders replaced) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.history = history;
        this.replaced = replaced;
        client = new SimClient(cluster, history);
        transactional = new SimTransactionalProducer(client, history, PARTITIONS, random);
        boolean isClassic = random.nextBoolean();
        for (TopicPartition partition : PARTITIONS) {
            producers.add(new SimProducer(1_000 + partition.partition()));
            members.add(isClassic ? new SimClassicMember(client, history) : new SimConsumerMember(client, history, "member-" + members.size()));
            for (IsolationLevel isolation : IsolationLevel.values()) {
                consumers.add(new SimConsumer(client, history, partition, isolation));
            }
        }
    }

    /** Lets some of the clients send a request. */
    void step() {
        switch (random.nextInt(6)) {
            case 0 -> any(consumers).poll();
            case 1 -> any(members).commit(random);
            case 2, 3 -> produceIdempotently(any(PARTITIONS), true);
            default -> produce(any(PARTITIONS));
        }
        if (random.nextBoolean()) {
            transactional.poll();
        } else {
            any(members).poll();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static Partition led(SimNode node, TopicPartition partition) {
        return node == null ? null : node.replicas.led(partition.topic(), partition.partition());
    }

    private void produce(TopicPartition partition) {
        SimNode node = client.leader(partition);
        Partition leader = led(node, partition);
        if (leader == null) {
            return;
        }
        String value = "r" + number++;
        int acks = random.nextInt(5) == 0 ? 1 : -1;
        long offset = leader.log().logEndOffset();
        try {
            leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))).buffer(), AppendOrigin.CLIENT, acks,
                    error -> {
                        if (error == null && acks < 0) {
                            history.answers(node);
                            history.checkLater(() -> history.of(partition).acknowledged(offset, value));
                        }
                    });
            cluster.trace(() -> value + " at " + offset + " of " + leader);
            replaced.tookRecords(node, leader);
        } catch (ApiException refused) {
            // The client would try again.
        }
    }

    private void produceIdempotently(TopicPartition partition, boolean more) {
        Partition leader = led(client.leader(partition), partition);
        if (leader != null) {
            producers.get(partition.partition()).send(leader, cluster.world.nanoTime(), more);
        }
    }

    int commits() {
        return members.stream().mapToInt(SimGroupMember::commits).sum();
    }

    /**
     * Has each client get on and come to an end, in a cluster without faults.
     *
     * @param await repeats an attempt, which has a name, until it succeeds
     */
    void finish(BiConsumer<String, BooleanSupplier> await) {
        for (TopicPartition partition : PARTITIONS) {
            SimProducer producer = producers.get(partition.partition());
            await.accept("the idempotent producer of " + partition, until(producer::isDone, () -> produceIdempotently(partition, false)));
        }
        long transactions = history.transactions.commits();
        await.accept("a transaction", until(() -> history.transactions.commits() > transactions && transactional.isBetweenTransactions(),
                transactional::poll));
        await.accept("all markers", () -> !history.transactions.anyOpen());
        await.accept("the transactions' offset", until(() -> hasGroupOffset, this::fetchGroupOffset));
        for (SimGroupMember member : members) {
            int commits = member.commits();
            await.accept("a member's commit", until(() -> member.commits() > commits, () -> {
                members.forEach(SimGroupMember::poll);
                member.commit(random);
            }));
        }
        await.accept("the consumers", until(() -> consumers.stream().allMatch(SimConsumer::hasReadAll), () -> consumers.forEach(SimConsumer::poll)));
        for (TopicPartition partition : PARTITIONS) {
            SimProducer producer = producers.get(partition.partition());
            List<String> logged = history.of(partition).committed().stream().map(LogEntry::value).filter(producer::isOurs).toList();
            Invariant.IDEMPOTENCE.check(logged.equals(producer.sent()), () -> partition + " has " + logged + " of " + producer.sent());
        }
    }

    private static BooleanSupplier until(BooleanSupplier done, Runnable attempt) {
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
        client.send(client.leader(SimClient.OFFSETS), 7, () -> request, OffsetFetchResponseData.class, answer -> {
            if (answer.errorCode() == Errors.NONE.code() && answer.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                hasGroupOffset = true;
                history.checkLater(() -> history.transactions.groupOffset(answer.topics().get(0).partitions().get(0).committedOffset()));
            }
        }, () -> { });
    }
}
