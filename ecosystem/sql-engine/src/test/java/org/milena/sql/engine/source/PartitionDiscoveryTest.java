package org.milena.sql.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumState;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumStateSerializer;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitSerializer;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.flink.FlinkCluster;
import org.milena.sql.engine.flink.JobOptions;
import org.milena.sql.engine.flink.JobReport;
import org.milena.sql.protocol.Settings;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** The reports to a reader, on a real Flink. */
@SecondTier
class PartitionDiscoveryTest {
    private static final String CAUSE = "The record is unreadable";
    /** Nothing shows when Flink has handled the refusal of a report, so further reports follow the first. */
    private static final int REPORTS_WANTED = 20;
    private static final AtomicInteger REPORTS = new AtomicInteger();

    @Test
    void aReportToAFailedReaderDoesNotHideItsFailure(@TempDir Path directory) throws Exception {
        Settings settings = TestEngine.settings(directory, Map.of("checkpointIntervalMs", Wait.TIMEOUT.toMillis()));
        Files.createDirectories(settings.runDirectory());
        try (FlinkCluster cluster = FlinkCluster.of(settings)) {
            StreamExecutionEnvironment flink = new StreamExecutionEnvironment(
                    JobOptions.interactive(settings, cluster, directory.resolve("job")));
            flink.fromSource(new FailingSource(), WatermarkStrategy.noWatermarks(), "topic", Types.STRING).print();
            JobReport report = new JobReport(cluster.rest(), flink.executeAsync().getJobID().toHexString());

            assertThat(Wait.forValue("the job's failure", report::lastIncident, incident -> incident != null).stackTrace()).contains(CAUSE);
        }
    }

    private record FailingSource() implements Source<String, KafkaPartitionSplit, KafkaSourceEnumState> {
        @Override
        public Boundedness getBoundedness() {
            return Boundedness.CONTINUOUS_UNBOUNDED;
        }

        @Override
        public SourceReader<String, KafkaPartitionSplit> createReader(SourceReaderContext context) {
            return new FailingReader(context);
        }

        @Override
        public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> createEnumerator(SplitEnumeratorContext<KafkaPartitionSplit> context) {
            return new PartitionDiscovery(new NoPartitions(), context);
        }

        @Override
        public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> restoreEnumerator(SplitEnumeratorContext<KafkaPartitionSplit> context,
                KafkaSourceEnumState state) {
            return createEnumerator(context);
        }

        @Override
        public SimpleVersionedSerializer<KafkaPartitionSplit> getSplitSerializer() {
            return new KafkaPartitionSplitSerializer();
        }

        @Override
        public SimpleVersionedSerializer<KafkaSourceEnumState> getEnumeratorCheckpointSerializer() {
            return new KafkaSourceEnumStateSerializer();
        }
    }

    /** Flink closes a reader after its task has failed, and before it tells the JobManager. This one asks for reports in between. */
    private record FailingReader(SourceReaderContext context) implements SourceReader<String, KafkaPartitionSplit> {
        @Override
        public InputStatus pollNext(ReaderOutput<String> output) {
            throw new IllegalStateException(CAUSE);
        }

        @Override
        public void close() {
            Wait.until("the reports are sent", () -> {
                context.sendSourceEventToCoordinator(new PartitionDiscovery.Assigned(0));
                return REPORTS.get() >= REPORTS_WANTED;
            });
        }

        @Override
        public List<KafkaPartitionSplit> snapshotState(long checkpointId) {
            return List.of();
        }

        @Override
        public CompletableFuture<Void> isAvailable() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void start() {
        }

        @Override
        public void addSplits(List<KafkaPartitionSplit> splits) {
        }

        @Override
        public void notifyNoMoreSplits() {
        }
    }

    private record NoPartitions() implements SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> {
        @Override
        public KafkaSourceEnumState snapshotState(long checkpointId) {
            REPORTS.incrementAndGet();
            return new KafkaSourceEnumState(Set.of(), true);
        }

        @Override
        public void start() {
        }

        @Override
        public void handleSplitRequest(int subtask, String host) {
        }

        @Override
        public void addSplitsBack(List<KafkaPartitionSplit> splits, int subtask) {
        }

        @Override
        public void addReader(int subtask) {
        }

        @Override
        public void close() {
        }
    }
}
