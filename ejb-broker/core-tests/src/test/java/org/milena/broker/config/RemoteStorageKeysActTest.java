package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.config.RemoteStorageKeys.COPY_RATE;
import static org.milena.broker.config.RemoteStorageKeys.COPY_THREADS;
import static org.milena.broker.config.RemoteStorageKeys.FETCH_RATE;
import static org.milena.broker.config.RemoteStorageKeys.READER_THREADS;
import static org.milena.broker.config.RemoteStorageKeys.SYSTEM_ENABLE;
import static org.milena.broker.config.RemoteStorageKeys.TASK_INTERVAL_MS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;

/** The configs of tiered storage change what a broker does. Each record fills a segment, and only the test's clock lets the long durations pass. */
class RemoteStorageKeysActTest {

    private static final int RECORD_BYTES = 600_000;
    private static final long HOUR_MS = 3_600_000;
    private static final String DAY_MS = String.valueOf(24 * HOUR_MS);

    @TempDir
    Path dir;

    @AutoClose
    private LiveBroker broker;

    private void start(String... configs) {
        Map<String, String> all = Tiering.brokerConfigs(dir.resolve("bucket"), configs);
        all.put("connections.max.idle.ms", String.valueOf(1_000 * HOUR_MS)); // longer than any test puts the clock forward
        broker = LiveBroker.start(dir.resolve("broker"),
                all.entrySet().stream().flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())).toArray(String[]::new));
    }

    /** A tiered topic with this number of closed segments. Unless the configs say otherwise, it keeps them locally too. */
    private String topic(int closedSegments, String... configs) throws Exception {
        Map<String, String> all = Tiering.topicConfigs();
        all.remove("local.retention.bytes");
        all.putAll(LiveBroker.map(configs));
        return append(broker.topic(all), closedSegments + 1);
    }

    private String offloadedTopic(int closedSegments) throws Exception {
        String topic = topic(closedSegments, "local.retention.bytes", "1");
        awaitLocalStart(topic, closedSegments);
        return topic;
    }

    private String append(String topic, int records) throws IOException {
        for (int i = 0; i < records; i++) {
            broker.produced(topic, broker.record(null, "x".repeat(RECORD_BYTES)));
        }
        return topic;
    }

    /** Sets a topic's config, or with the prefix {@code log.} its default. */
    private void set(String prefix, String topic, String key, String value) throws Exception {
        broker.alter(prefix.isEmpty() ? Type.TOPIC : Type.BROKER, prefix.isEmpty() ? topic : "", prefix + key, value);
    }

    private int uploaded(String topic) {
        return broker.embedded().broker().remoteLogs().status(new TopicPartition(topic, 0)).map(RemoteLogStatus::remoteSegments).orElse(0);
    }

    private void awaitUploaded(String topic, int segments) {
        Wait.forValue(segments + " uploaded segments", () -> uploaded(topic), count -> count == segments);
    }

    private void awaitLocalStart(String topic, long offset) {
        Wait.forValue("the local start offset " + offset, () -> broker.log(topic).localStartOffset(), start -> start == offset);
    }

    /** Returns when a segment of another topic has been uploaded and deleted. */
    private void awaitBackgroundWork() throws Exception {
        awaitLocalStart(topic(1, "local.retention.bytes", "1", "remote.copy.lag.bytes", "0"), 1);
    }

    private boolean fetchHasRecords(String topic, long offset) throws IOException {
        return broker.fetch(topic, offset, new FetchRequestData().setMaxBytes(1)).responses().get(0).partitions().get(0).records().sizeInBytes() > 0;
    }

    @Test
    @Proves(SYSTEM_ENABLE)
    void topicsCanBeTieredOnlyIfTheBrokerEnablesIt() throws Exception {
        start(SYSTEM_ENABLE, "false");
        assertThatThrownBy(() -> topic(1)).isInstanceOf(InvalidConfigurationException.class).hasMessageContaining("disabled in the broker");
        broker.close();
        start();
        awaitUploaded(topic(1), 1);
    }

    @Test
    @Proves({"remote.storage.enable", "remote.log.copy.disable", "remote.log.delete.on.disable"})
    void uploadsStartPauseAndEndWithTheTopicsConfigs() throws Exception {
        start();
        String topic = topic(1, "remote.storage.enable", "false", "local.retention.bytes", "1");
        awaitBackgroundWork();
        assertThat(broker.segments(topic)).isEqualTo(2);
        broker.alter(Type.TOPIC, topic, "remote.storage.enable", "true");
        awaitLocalStart(topic, 1);

        broker.alter(Type.TOPIC, topic, "local.retention.bytes", null);
        broker.alter(Type.TOPIC, topic, "remote.log.copy.disable", "true");
        append(topic, 1);
        awaitBackgroundWork();
        assertThat(uploaded(topic)).isEqualTo(1);
        broker.alter(Type.TOPIC, topic, "remote.log.copy.disable", "false");
        awaitUploaded(topic, 2);

        assertThatThrownBy(() -> broker.alter(Type.TOPIC, topic, "remote.storage.enable", "false")).hasMessageContaining("without deleting");
        broker.alter(Type.TOPIC, topic, "remote.log.delete.on.disable", "true");
        assertThat(broker.log(topic).logStartOffset()).isZero();
        broker.alter(Type.TOPIC, topic, "remote.storage.enable", "false");
        awaitUploaded(topic, 0);
        assertThat(broker.log(topic).logStartOffset()).isEqualTo(1);
    }

    @Test
    void aLocalRetentionDeletesNothingWithoutUploads() throws Exception {
        start();
        String topic = topic(1, "remote.storage.enable", "false", "remote.log.delete.on.disable", "true", "local.retention.bytes", "1",
                "local.retention.ms", "1");
        broker.advance(HOUR_MS);
        awaitBackgroundWork();
        broker.housekeep();
        assertThat(broker.values(topic)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log."})
    @Proves({"local.retention.bytes", "log.local.retention.bytes"})
    void uploadedSegmentsAreDeletedAboveTheLocalSize(String prefix) throws Exception {
        start();
        String topic = topic(3);
        awaitUploaded(topic, 3);
        assertThat(broker.log(topic).localStartOffset()).isZero();
        set(prefix, topic, "local.retention.bytes", String.valueOf(2 * RECORD_BYTES));
        awaitLocalStart(topic, 2);
        awaitBackgroundWork();
        assertThat(broker.log(topic).localStartOffset()).isEqualTo(2);
        assertThat(broker.log(topic).logStartOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log."})
    @Proves({"local.retention.ms", "log.local.retention.ms"})
    void uploadedSegmentsAreDeletedAfterTheLocalTime(String prefix) throws Exception {
        start();
        String topic = topic(0);
        set(prefix, topic, "local.retention.ms", DAY_MS);
        broker.advance(12 * HOUR_MS);
        awaitUploaded(append(topic, 2), 2);
        assertThat(broker.log(topic).localStartOffset()).isZero();
        broker.advance(13 * HOUR_MS);
        awaitLocalStart(topic, 1);
        assertThat(broker.log(topic).logStartOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log."})
    @Proves({"remote.copy.lag.ms", "log.remote.copy.lag.ms", "remote.copy.lag.bytes", "log.remote.copy.lag.bytes"})
    void uploadsWaitForEitherLag(String prefix) throws Exception {
        start();
        String topic = topic(0);
        set(prefix, topic, "remote.copy.lag.ms", DAY_MS);
        append(topic, 3);
        awaitBackgroundWork();
        assertThat(uploaded(topic)).isZero();
        set(prefix, topic, "remote.copy.lag.bytes", String.valueOf(2 * RECORD_BYTES));
        awaitUploaded(topic, 2);
        awaitBackgroundWork();
        assertThat(uploaded(topic)).isEqualTo(2);
        broker.advance(25 * HOUR_MS);
        awaitUploaded(topic, 3);
    }

    @Test
    @Proves(TASK_INTERVAL_MS)
    void theOwnershipIsRenewedOnceInEachInterval() throws Exception {
        start(TASK_INTERVAL_MS, DAY_MS);
        long startMs = broker.now();
        String topic = topic(1);
        Wait.until("two renewals and an upload", () -> {
            broker.advance(3 * HOUR_MS);
            broker.alter(Type.TOPIC, topic, "flush.ms", String.valueOf(broker.now())); // A new image wakes the manager.
            return BucketOwner.of(broker.embedded().broker().metadata().image()).number() >= 2 && uploaded(topic) == 1;
        });
        long renewals = BucketOwner.of(broker.embedded().broker().metadata().image()).number();
        assertThat(renewals).isLessThanOrEqualTo(1 + (broker.now() - startMs + HOUR_MS) / (24 * HOUR_MS));
    }

    @Test
    @Proves({COPY_THREADS, READER_THREADS})
    void transfersRunOnTheConfiguredNumbersOfThreads() throws Exception {
        start(COPY_THREADS, "2", READER_THREADS, "3");
        String topic = offloadedTopic(4);
        for (long offset : List.of(0L, 1L, 2L, 3L)) {
            Wait.until("the record at " + offset, () -> fetchHasRecords(topic, offset));
        }
        // An idle thread ends, and may be replaced.
        Map.of("milena-remote-upload", 2, "milena-remote-download", 3).forEach((name, count) -> assertThat(broker.threads(name))
                .hasSizeGreaterThanOrEqualTo(count).filteredOn(Thread::isAlive).hasSizeLessThanOrEqualTo(count));
    }

    @Test
    @Proves(COPY_RATE)
    void uploadsKeepToTheirRate() throws Exception {
        start(COPY_RATE, "1");
        String topic = topic(3, "local.retention.bytes", "1", "segment.ms", String.valueOf(Long.MAX_VALUE));
        awaitLocalStart(topic, 1);
        broker.advance(RECORD_BYTES * 1_100L);
        awaitLocalStart(topic, 2);
        assertThat(uploaded(topic)).isEqualTo(2);
        broker.alter(Type.BROKER, "", COPY_RATE, String.valueOf(Long.MAX_VALUE));
        awaitUploaded(topic, 3);
    }

    @Test
    @Proves(FETCH_RATE)
    void downloadsKeepToTheirRate() throws Exception {
        start(RemoteStorageKeys.FETCH_MAX_WAIT_MS, "200");
        String topic = offloadedTopic(2);
        broker.alter(Type.BROKER, "", FETCH_RATE, "1");
        assertThat(List.of(fetchHasRecords(topic, 0), fetchHasRecords(topic, 1))).as("the second record is due in a week").contains(false);
        broker.alter(Type.BROKER, "", FETCH_RATE, null);
        Wait.until("both downloads", () -> fetchHasRecords(topic, 0) && fetchHasRecords(topic, 1));
    }
}
