package org.milena.sql.engine.source;

import java.time.Duration;
import java.util.List;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.milena.sql.engine.catalog.Connection;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.catalog.Topics;

/**
 * Detects that a topic was deleted and created again. A consumer knows a topic by name, so it would continue in the new one at the old offsets. Ids
 * are never reused: records that were read between two checks that found the same id come from one topic. One thread at a time uses it.
 */
final class TopicIdentity implements AutoCloseable {

    private final Connection connection;
    private final String topic;
    private Admin admin;
    private Uuid id;
    private KafkaFuture<TopicDescription> pending;

    TopicIdentity(Connection connection, String topic) {
        this.connection = connection;
        this.topic = topic;
    }

    /** Returns null before the first check. */
    Uuid id() {
        return id;
    }

    /** Throws if another id has been seen. Null stands for an unknown id. */
    void expect(Uuid seen) {
        if (id == null) {
            id = seen;
        } else if (seen != null && !seen.equals(id)) {
            throw new SuppressRestartsException(new TableProblem("The topic " + topic + " was deleted and created again, so the query cannot "
                    + "continue where it was. Drop the query and create it again."));
        }
    }

    /** Waits for the broker, and throws unless it confirms the id. */
    TopicDescription verify() {
        try {
            TopicDescription description = Topics.await(describe());
            expect(description.topicId());
            return description;
        } catch (UnknownTopicOrPartitionException e) {
            throw new KafkaException("Failed to get metadata for topics [" + topic + "].", e);
        }
    }

    /** Checks the response to the previous call, if there is one. It neither waits nor fails during an outage. */
    void watch() {
        if (pending != null && !pending.isDone()) {
            return;
        }
        if (pending != null && !pending.isCompletedExceptionally()) {
            expect(Topics.await(pending).topicId());
        }
        pending = describe();
    }

    private KafkaFuture<TopicDescription> describe() {
        if (admin == null) {
            admin = Topics.admin(connection);
        }
        return admin.describeTopics(List.of(topic)).topicNameValues().get(topic);
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
