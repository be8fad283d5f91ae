package org.milena.web.alerts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;
import org.milena.web.page.Await;

/** The states of the backup, with a directory as the bucket. The test writes the objects that the second site would. */
final class BackupScenes {

    private BackupScenes() {
    }

    static Standalone stage(Path directory) {
        return new Standalone(directory, Tiering.brokerConfigs(directory.resolve("bucket"), BackupKeys.INTERVAL_MS, "100"));
    }

    /** The stale backup comes last, because it leaves the stage's clock four days ahead. */
    static List<AlertScene<Standalone>> all() {
        return List.of(new AlertScene<>("a stopped standby", Duration.ZERO, Duration.ZERO, List.of(lagging())),
                new AlertScene<>("a promotion that is cancelled", Duration.ZERO, Duration.ZERO, List.of(fenced())),
                new AlertScene<>("a stale backup", Duration.ZERO, Duration.ZERO, List.of(stale(), unverified(), held())));
    }

    private static State<Standalone> stale() {
        return State.of(Standalone.class, "MilenaBackupStale", "", "The backup is stale: the newest .* old. Cause: .*" + FaultyBucket.FAILURE)
                .prepare(stage -> Wait.forValue("the first point", () -> stage.console().monitoring().backup().newest(), Objects::nonNull))
                .enter(stage -> {
                    stage.broker().bucket().failAll();
                    Wait.until("the points have stopped", () -> stage.console().monitoring().backup().problem().contains(FaultyBucket.FAILURE));
                }).leave(stage -> stage.broker().bucket().recover());
    }

    /** It relies on {@link #stale} to stop the points. */
    private static State<Standalone> unverified() {
        return State.of(Standalone.class, "MilenaBackupUnverified", "", "No recovery point has been proved restorable for 4 d")
                .enter(stage -> stage.skip(Duration.ofDays(4).toMillis()));
    }

    private static State<Standalone> held() {
        Caller anna = new Caller("anna", Caller.Origin.CONSOLE, null);
        NewTopic topic = new NewTopic("restored", 1, 1, Map.of("milena.cleanup.held", "true"));
        return State.of(Standalone.class, "MilenaTopicsHeld", "", "held since a restore: 1")
                .enter(stage -> Await.result(stage.console().operations().topics().create(anna, topic)))
                .leave(stage -> Await.result(stage.console().operations().topics().delete(anna, topic.name())));
    }

    private static State<Standalone> lagging() {
        String report = "standby/0-4-" + (System.currentTimeMillis() - Duration.ofHours(1).toMillis());
        return whileExists(report, State.of(Standalone.class, "MilenaStandbyLagging", "standby=\"4\"", "Standby node 4 is 1 h.* behind"));
    }

    private static State<Standalone> fenced() {
        return whileExists("generation/1/fence", State.of(Standalone.class, "MilenaClusterFenced", "", "This cluster is fenced and refuses writes"));
    }

    private static State<Standalone> whileExists(String object, State<Standalone> state) {
        return state.enter(stage -> Files.writeString(file(stage, object), "\n")).leave(stage -> Files.delete(file(stage, object)));
    }

    private static Path file(Standalone stage, String object) throws IOException {
        Path file = stage.directory().resolve("bucket").resolve(stage.console().metadata().image().clusterId()).resolve("backup").resolve(object);
        Files.createDirectories(file.getParent());
        return file;
    }
}
