package org.milena.broker.health;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.Origin;
import org.milena.broker.api.BackupReport.Point;
import org.milena.broker.api.BackupReport.Schedule;
import org.milena.broker.api.BackupReport.Standby;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.BackupReport.Verification;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.LogConfig;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.time.BrokerClock;

/**
 * Judges the {@link BackupStatus} in this broker's metadata image, for the console, the metrics and the readiness check. The rules in
 * {@code alerts.yaml} have the same thresholds. Thread-safe; never blocks.
 */
public final class BackupHealth {

    private static final int TOLERATED_INTERVALS = 3;
    private static final Duration TOLERATED_AGE = Duration.ofMinutes(5);
    private static final Duration TOLERATED_STANDBY_LAG = Duration.ofMinutes(15);
    private static final Duration TOLERATED_VERIFIED_AGE = Duration.ofDays(3);

    private final BrokerConfig config;
    private final Supplier<MetadataImage> metadata;
    private final BrokerClock clock;
    private final long startedMs;

    public BackupHealth(BrokerConfig config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        this.config = config;
        this.metadata = metadata;
        this.clock = clock;
        this.startedMs = clock.millis();
    }

    public BackupReport report() {
        MetadataImage image = metadata.get();
        return points(image).withHeldTopics(image.topicsByName().values().stream().filter(topic -> LogConfig.isCleanupHeld(topic.configs()))
                .map(TopicImage::name).sorted().toList());
    }

    private BackupReport points(MetadataImage image) {
        Origin origin = Restore.of(image).map(restore -> new Origin(restore.point(), Instant.ofEpochMilli(restore.pointMs()))).orElse(null);
        BackupStatus status = BackupStatus.of(image);
        if (Restore.isRehearsal(image)) {
            return BackupReport.withoutPoints(State.REHEARSAL, origin);
        }
        if (!BackupKeys.isEnabled(config)) {
            return BackupReport.withoutPoints(State.OFF, origin);
        }
        BackupStatus.Newest newest = status.newest();
        Point point = newest.id().isEmpty() ? null
                : new Point(newest.id(), Instant.ofEpochMilli(newest.timeMs()), newest.topics(), newest.partitions(), newest.bytes());
        long ageMs = Math.max(0, clock.millis() - orStart(newest.timeMs()));
        Instant oldest = point == null ? null : instantOrNull(status.kept().oldestMs()); // The bucket may have lost all points since the last look.
        return new BackupReport(state(status, ageMs), new Schedule(BackupKeys.intervalMs(config), BackupKeys.retentionMs(config)), point, ageMs,
                oldest, status.problem(), standbys(status), origin, verification(status.verified()), List.of());
    }

    private Verification verification(BackupStatus.Verified verified) {
        if (BackupKeys.verifyRate(config) == 0) {
            return null;
        }
        long ageMs = Math.max(0, clock.millis() - orStart(verified.pointMs()));
        return new Verification(instantOrNull(verified.pointMs()), ageMs, exceeds(ageMs, TOLERATED_VERIFIED_AGE), verified.damage());
    }

    private State state(BackupStatus status, long ageMs) {
        if (status.isFenced()) {
            return State.FENCED;
        }
        if (exceeds(ageMs, TOLERATED_AGE)) {
            return State.STALE;
        }
        return status.newest().id().isEmpty() ? State.STARTING : State.CURRENT;
    }

    /** The lag is measured from the newest point, so that a stale backup does not also count against its standby. */
    private List<Standby> standbys(BackupStatus status) {
        return new TreeMap<>(status.kept().standbys()).entrySet().stream().map(node -> {
            long lagMs = Math.max(0, status.newest().timeMs() - orStart(node.getValue()));
            return new Standby(node.getKey(), instantOrNull(node.getValue()), lagMs, exceeds(lagMs, TOLERATED_STANDBY_LAG));
        }).toList();
    }

    private boolean exceeds(long millis, Duration tolerated) {
        return millis > Math.max(tolerated.toMillis(), TOLERATED_INTERVALS * BackupKeys.intervalMs(config));
    }

    private long orStart(long timeMs) {
        return timeMs == 0 ? startedMs : timeMs;
    }

    private static Instant instantOrNull(long timeMs) {
        return timeMs == 0 ? null : Instant.ofEpochMilli(timeMs);
    }

    /** A fenced cluster is not ready, so that a load balancer takes it out. A stale backup affects no client. */
    public static Check check(BackupReport report) {
        return switch (report.state()) {
            case FENCED -> Check.down("This cluster is fenced and refuses writes, because another site has taken over its backup. "
                    + "Move the clients to that site.");
            case STALE -> Check.up(Map.of(Check.WARNING, "The backup is stale. The console and the controller's log name the cause."));
            case OFF, REHEARSAL, STARTING, CURRENT -> Check.up(Map.of());
        };
    }
}
