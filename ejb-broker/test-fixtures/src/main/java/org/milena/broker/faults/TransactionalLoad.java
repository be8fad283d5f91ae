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
 * A workload of writers that consume from two topics and produce to both, committing the group's offsets in the same transaction. Some transactions
 * are aborted. Most configs are Kafka's defaults. A writer that does not learn the outcome of a transaction is replaced by a new one with the same
 * transactional id.
 */
public final class TransactionalLoad implements AutoCloseable {

    private final Workload writers;
    private History history;

    /**
     * @param firstTopic an existing, empty topic that no other client writes to. The group id and the transactional ids begin with its name
     * @param secondTopic another such topic
     * @param partitions the number of partitions of each topic
     * @param protocol   the group protocol: {@code classic} or {@code consumer}
     */
    public TransactionalLoad(String bootstrap, String firstTopic, String secondTopic, int partitions, int writers, String protocol, long seed) {
        List<TopicPartition> all = Stream.of(firstTopic, secondTopic)
                .flatMap(topic -> IntStream.range(0, partitions).mapToObj(partition -> new TopicPartition(topic, partition))).toList();
        this.writers = new Workload(bootstrap, all, writers, protocol, Duration.ofSeconds(Scene.PATIENCE_S), seed);
    }

    /** Waits until 20 more transactions have been committed and 20 more records have been consumed. */
    public void awaitProgress() throws InterruptedException {
        writers.awaitProgress(20);
    }

    /** Returns the number of transactions whose commit was acknowledged. */
    public long committed() {
        return writers.committed();
    }

    /** Stops the writers, leaves no transaction open, and reads the resulting content of the topics. */
    public void finish() throws Exception {
        history = writers.finish();
    }

    /**
     * Verifies that each committed transaction is visible completely and exactly once, that no other transaction is visible, and that the group's
     * offsets are those that were committed. Must be called after {@link #finish}.
     */
    public void verify() {
        verify(history);
    }

    static void verify(History history) {
        assertThat(Checker.anomalies(history)).as("violations of exactly-once semantics").isEmpty();
    }

    /** Returns the recorded transactions and the content of the topics, or null before {@link #finish}. */
    History history() {
        return history;
    }

    @Override
    public void close() throws InterruptedException {
        writers.close();
    }
}
