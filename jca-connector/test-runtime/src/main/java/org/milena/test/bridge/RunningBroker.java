package org.milena.test.bridge;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A broker and its schema registry. Thread-safe. A request that the broker refuses throws {@link BrokerException}. */
public interface RunningBroker extends AutoCloseable {

    /** Starts brokers. */
    interface Factory {

        /** @throws IllegalArgumentException if a config is unknown or invalid */
        RunningBroker start(Path directory, Map<String, String> configs);
    }

    /** The committed records from an offset on, and the offset at which to continue. */
    record Page(List<RawRecord> records, long next) {
    }

    /** The offsets of a partition. An open transaction keeps the last stable offset below the log end offset. */
    record Offsets(long logStart, long lastStable, long logEnd) {
    }

    String bootstrapServers();

    String schemaRegistryUrl();

    /** Returns 0 if the topic does not exist. */
    int partitionCount(String topic);

    void createTopic(String topic, int partitions, Map<String, String> configs);

    void deleteTopic(String topic);

    void configureShareGroup(String group, Map<String, String> configs);

    /** Creates the topic if it is missing and the broker creates topics automatically. Returns the record with its partition and offset. */
    RawRecord send(String topic, RawRecord record);

    Offsets offsets(String topic, int partition);

    /** Does not wait for records. */
    Page read(String topic, int partition, long offset);

    /** Returns when the broker's threads have ended. */
    @Override
    void close();
}
