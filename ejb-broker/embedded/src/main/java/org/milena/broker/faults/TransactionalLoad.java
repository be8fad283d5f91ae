package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.history.Checker;
import org.milena.broker.history.History;
import org.milena.broker.history.Workload;

/**
 * Writers that consume from two topics and write to both in one transaction, with the group's offsets, while some of their transactions are aborted.
 * Most settings are Kafka's defaults. One that doesn't learn an outcome is replaced by another with the same transactional id.
 */
public final class TransactionalLoad implements AutoCloseable {

    private final Workload writers;
    private History history;

    /**
     * @param first    a topic that exists and is empty, as is {@code second}; nobody else writes to them. Group and transactional ids begin with its
     *                 name
     * @param partitions of each of both
     * @param protocol of the group: {@code classic} or {@code consumer}
     */
    public TransactionalLoad(String bootstrap, String first, String second, int partitions, int writers, String protocol, long seed) {
        List<TopicPartition> all = Stream.of(first, second)
                .flatMap(topic -> IntStream.range(0, partitions).mapToObj(partition -> new TopicPartition(topic, partition))).toList();
        this.writers = new Workload(bootstrap, all, writers, protocol, Duration.ofSeconds(Scene.PATIENCE_S), seed);
    }

    /** Waits until transactions have been committed since now, and in them offsets. */
    public void awaitProgress() throws InterruptedException {
        writers.awaitProgress(20);
    }

    /** Transactions whose commit was acknowledged. */
    public long committed() {
        return writers.committed();
    }

    /** Stops the writers, leaves no transaction open, and reads what they have left. */
    public void finish() throws Exception {
        history = writers.finish();
    }

    /** Each committed transaction is there whole and once, no other is, and the group's offsets are those that were committed. */
    public void verify() {
        verify(history);
    }

    static void verify(History history) {
        assertThat(Checker.anomalies(history)).as("what exactly-once forbids").isEmpty();
    }

    History history() {
        return history;
    }

    @Override
    public void close() throws InterruptedException {
        writers.close();
    }
}
