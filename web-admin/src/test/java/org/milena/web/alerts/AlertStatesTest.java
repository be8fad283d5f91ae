package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.web.FacesRequest;

/**
 * Puts brokers into each state that has a rule in {@code alerts.yaml}. Prometheus' promtool must fire the alert on their real metrics, the overview
 * must name the state, and both must clear when it ends. The modules of Connect and SQL test their own rules.
 */
@ExtendWith(FacesRequest.Extension.class)
class AlertStatesTest {

    /** Starts the brokers in a directory. */
    @FunctionalInterface
    private interface Start<S> {
        S in(Path directory) throws Exception;
    }

    /** Scenes that are played one after the other on the same brokers. */
    private record Play<S extends Stage & AutoCloseable>(Start<S> start, List<AlertScene<S>> scenes) {

        void run(Path directory) throws Exception {
            try (S stage = start.in(directory)) {
                for (AlertScene<S> scene : scenes) {
                    scene.play(stage);
                }
            }
        }

        @Override
        public String toString() {
            return scenes.toString();
        }
    }

    static Stream<Play<?>> quick() {
        return Stream.of(new Play<>(ClientScenes::stage, ClientScenes.all()), new Play<>(TieredScenes::stage, TieredScenes.all()),
                new Play<>(Cluster::new, ClusterScenes.quick()),
                new Play<>(Machine::new, List.of(Machine.damageAndClock(), Machine.disksAndDescriptors())),
                new Play<>(Machine::new, List.of(Machine.overdueScrub())),
                new Play<>(BackupScenes::stage, BackupScenes.all()));
    }

    static Stream<Play<?>> slow() {
        return Stream.of(new Play<>(Cluster::new, ClusterScenes.slow()), new Play<>(Machine::new, List.of(Machine.garbageCollection())));
    }

    @Test
    void everyRuleHasAState() throws Exception {
        assertThat(Stream.concat(quick(), slow()).flatMap(play -> play.scenes().stream()).flatMap(scene -> scene.states().stream())
                .map(State::rule)).containsExactlyInAnyOrderElementsOf(AlertScene.RULES.rules());
    }

    @SecondTier
    @ParameterizedTest
    @MethodSource("quick")
    void theAlertAndTheOverviewReportEachStateUntilItEnds(Play<?> play, @TempDir Path directory) throws Exception {
        play.run(directory);
    }

    @LongRun
    @ParameterizedTest
    @MethodSource("slow")
    void theyAlsoReportTheStatesThatTakeLong(Play<?> play, @TempDir Path directory) throws Exception {
        play.run(directory);
    }

    @Test
    @SecondTier
    void allRuleFilesAreValidAndPassTheirOwnTests() throws Exception {
        AlertScene.RULES.run("check", "rules", "alerts.yaml", "connect-alerts.yaml", "sql-alerts.yaml");
        AlertScene.RULES.run("test", "rules", "alerts-test.yaml");
    }
}
