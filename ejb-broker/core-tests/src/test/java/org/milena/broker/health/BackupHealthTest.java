package org.milena.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.Origin;
import org.milena.broker.api.BackupReport.Standby;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.BackupStatus.Kept;
import org.milena.broker.metadata.BackupStatus.Newest;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.Restore;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.time.BrokerClock;

/** What the report, the readiness check and the metrics make of a stored status. */
class BackupHealthTest {

    private static final long START_MS = 1_800_000_000_000L;
    private static final BackupStatus STATUS = BackupStatus.NONE.withNewest(new Newest("0-7", START_MS, 3, 12, 4_096));

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private MetadataImage image = MetadataImages.empty("cluster");
    private long nowMs = START_MS;
    private final BrokerClock clock = new BrokerClock() {
        @Override
        public long millis() {
            return nowMs;
        }

        @Override
        public long nanoTime() {
            return 0;
        }
    };

    private BackupHealth health(long intervalMs) {
        Map<String, String> configs = Map.of(BackupKeys.INTERVAL_MS, String.valueOf(intervalMs), "milena.remote.url", "file:/bucket");
        return new BackupHealth(BrokerConfig.of(configs), () -> image, clock);
    }

    private List<String> series(BackupHealth health) throws IOException {
        BrokerMetrics metrics = new BrokerMetrics(() -> 0);
        metrics.observeBackup(health::report, clock);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("milena_backup_")).toList();
    }

    @ParameterizedTest
    @CsvSource({"10000, 300000, CURRENT", "10000, 300001, STALE", "3600000, 10800000, CURRENT", "3600000, 10800001, STALE",
        "9223372036854775807, 10800001, CURRENT"})
    void aBackupIsStaleAfterThreeIntervalsAndFiveMinutes(long intervalMs, long ageMs, State expected) {
        image = STATUS.write(store, image);
        nowMs += ageMs;

        BackupReport report = health(intervalMs).report();

        assertThat(report).returns(expected, BackupReport::state).returns(ageMs, BackupReport::ageMs);
        assertThat(BackupHealth.check(report).up()).isTrue();
        assertThat(BackupHealth.check(report).data().containsKey(Check.WARNING)).isEqualTo(expected == State.STALE);
    }

    @Test
    void withoutAPointTheAgeCountsFromTheStart() throws IOException {
        BackupHealth health = health(10_000);
        assertThat(health.report().state()).isEqualTo(State.STARTING);

        nowMs += 301_000;

        assertThat(health.report()).returns(State.STALE, BackupReport::state).returns(null, BackupReport::newest).returns(null, BackupReport::oldest);
        assertThat(series(health)).containsExactlyInAnyOrder("milena_backup_age_seconds 301.0", "milena_backup_interval_seconds 10.0",
                "milena_backup_fenced 0.0", "milena_backup_damaged 0.0", "milena_backup_verified_age_seconds 301.0", "milena_backup_held_topics 0.0");
    }

    @Test
    void aStandbysLagIsMeasuredFromTheNewestPoint() throws IOException {
        long oldMs = START_MS - 901_000;
        image = STATUS.withKept(new Kept(oldMs, 1, Map.of(2, oldMs, 1, START_MS))).write(store, image);
        nowMs += 3_600_000;
        BackupHealth health = health(10_000);

        assertThat(health.report().standbys()).containsExactly(new Standby(1, Instant.ofEpochMilli(START_MS), 0, false),
                new Standby(2, Instant.ofEpochMilli(oldMs), 901_000, true));
        assertThat(series(health)).contains("milena_backup_standby_lag_seconds{standby=\"2\"} 901.0", "milena_backup_oldest_age_seconds 4501.0",
                "milena_backup_restore_bytes 4096.0");
    }

    @Test
    void aFencedClusterIsNotReady() throws IOException {
        image = STATUS.withFencedBy(1).write(store, image);
        BackupHealth health = health(10_000);

        Check check = BackupHealth.check(health.report());

        assertThat(check.up()).isFalse();
        assertThat(check.data().get(Check.REASON)).contains("fenced");
        assertThat(series(health)).contains("milena_backup_fenced 1.0");
    }

    @Test
    void aBackupThatWasTurnedOffExportsNothing() throws IOException {
        image = STATUS.withProblem("The bucket is unavailable").write(store, image);

        assertThat(health(0).report()).isEqualTo(BackupReport.OFF);
        assertThat(series(health(0))).isEmpty();
    }

    @Test
    void aRehearsalReportsOnlyItsOrigin() throws IOException {
        image = new Restore("0-7", START_MS, Restore.Mode.REHEARSAL, 1, 10, Set.of(), Map.of()).write(store, image);

        assertThat(health(10_000).report()).isEqualTo(BackupReport.withoutPoints(State.REHEARSAL, new Origin("0-7", Instant.ofEpochMilli(START_MS))));
        assertThat(series(health(10_000))).isEmpty();
    }
}
