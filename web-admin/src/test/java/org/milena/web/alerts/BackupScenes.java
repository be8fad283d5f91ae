package org.milena.web.alerts;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.testing.Tiering;

/** The states of the backup, with a directory as the bucket. */
final class BackupScenes {

    private BackupScenes() {
    }

    static Standalone stage(Path directory) {
        return new Standalone(directory, Tiering.brokerConfigs(directory.resolve("bucket"), BackupKeys.INTERVAL_MS, "200"));
    }

    static List<AlertScene<Standalone>> all() {
        return List.of(new AlertScene<>("a stale backup and a lagging standby", Duration.ofMinutes(6), Duration.ZERO, List.of(stale(), lagging())),
                new AlertScene<>("a fenced cluster", Duration.ZERO, Duration.ZERO, List.of(fenced())));
    }

    private static State<Standalone> stale() {
        return State.of(Standalone.class, "MilenaBackupStale", "", "The backup is stale: the newest recovery point is .* old. Cause: ")
                .enter(stage -> change(stage, status -> status.withNewest(newest(stage)).withProblem("The bucket is unavailable")))
                .leave(stage -> change(stage, status -> status.withNewest(newest(stage)).withProblem("")));
    }

    private static State<Standalone> lagging() {
        return State.of(Standalone.class, "MilenaStandbyLagging", "standby=\"4\"", "Standby node 4 is .* behind")
                .enter(stage -> change(stage, status -> status.withKept(new BackupStatus.Kept(1, 1, Map.of(4, 1L)))))
                .leave(stage -> change(stage, status -> status.withKept(BackupStatus.Kept.NONE)));
    }

    private static State<Standalone> fenced() {
        return State.of(Standalone.class, "MilenaClusterFenced", "", "This cluster is fenced and refuses writes")
                .enter(stage -> change(stage, status -> status.withFencedBy(1)))
                .leave(stage -> change(stage, status -> status.withFencedBy(0)));
    }

    private static BackupStatus.Newest newest(Standalone stage) {
        return new BackupStatus.Newest("0-1", stage.console().environment().platform().clock().millis(), 1, 1, 1);
    }

    private static void change(Standalone stage, UnaryOperator<BackupStatus> change) {
        MetadataImage image = stage.console().metadata().image();
        stage.console().metadata().publish(change.apply(BackupStatus.of(image)).write(stage.store, image));
    }
}
