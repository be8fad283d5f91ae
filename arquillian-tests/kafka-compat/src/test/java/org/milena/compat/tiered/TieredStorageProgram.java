package org.milena.compat.tiered;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;

/** The program that runs against both brokers. It uses only Kafka's clients and fixed timestamps, and records what does not depend on timing. */
final class TieredStorageProgram {

    /** For both brokers. */
    static final Map<String, String> CONFIG = Map.of("remote.log.manager.task.interval.ms", "100", "log.retention.check.interval.ms", "100",
            "log.cleaner.backoff.ms", "100", "offsets.topic.num.partitions", "1", "group.share.heartbeat.interval.ms", "200",
            "group.share.min.heartbeat.interval.ms", "200", "group.share.record.lock.duration.ms", "600000",
            "group.share.max.record.lock.duration.ms", "600000", "auto.create.topics.enable", "false");

    /** Broker 1 of either kind. */
    interface Broker {
        /** Stops the broker if it runs, starts it on the same data, and returns its port on the loopback address. */
        int restart(boolean hasTieredStorage) throws Exception;
    }

    private TieredStorageProgram() {
    }

    /**
     * Runs all steps, even after one has failed.
     *
     * @param copy receives the transcript, also after a failure
     */
    static Transcript run(Broker broker, Path copy) throws Exception {
        Transcript transcript = new Transcript();
        List<Executable> failures = new ArrayList<>();
        try {
            try (Clients clients = new Clients(broker.restart(false))) {
                run(failures, new ConfigSteps(clients, transcript)::withoutTieredStorage,
                        () -> new LogSteps(clients, transcript).notTiered("broker-off"));
            }
            try (Clients clients = new Clients(broker.restart(true))) {
                ConfigSteps configs = new ConfigSteps(clients, transcript);
                LogSteps logs = new LogSteps(clients, transcript);
                run(failures, configs::topics, configs::brokers, () -> logs.notTiered("not-tiered"), logs::reads, logs::compression,
                        logs::unorderedTimestamps, logs::transactions, configs::internalTopics, logs::deleteRecords, logs::retentionBySize,
                        logs::retentionByTime, logs::localRetentionByTime, logs::copyLag, logs::copyDisabled, logs::disabled,
                        logs::compactedAndTiered, logs::enabledLater, logs::recreated);
            }
            try (Clients clients = new Clients(broker.restart(true))) {
                run(failures, new LogSteps(clients, transcript)::afterRestart);
            }
        } finally {
            transcript.write(copy);
        }
        Assertions.assertAll(failures);
        return transcript;
    }

    private static void run(List<Executable> failures, Transcript.Request... steps) {
        for (Transcript.Request step : steps) {
            try {
                step.send();
            } catch (Exception | AssertionError e) {
                failures.add(() -> {
                    throw e;
                });
            }
        }
    }
}
