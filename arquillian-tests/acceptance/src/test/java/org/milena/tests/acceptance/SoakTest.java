package org.milena.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.Footprint.Resource;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Server;
import org.milena.tests.acceptance.steps.SqlStep;
import org.milena.tests.acceptance.steps.Step;

/**
 * The {@link Scenario} with recovery points, and with a random fault every two minutes for an hour before its kill. The first server is never
 * restarted meanwhile, so that its leaks add up. {@code -Dsoak.faults} and {@code -Dsoak.interval.seconds} shorten the run.
 */
@LongRun
class SoakTest extends Scenario {

    private static final int FAULTS = Integer.getInteger("soak.faults", 30);
    private static final Duration INTERVAL = Duration.ofSeconds(Long.getLong("soak.interval.seconds", 120));
    private static final int MAX_HANDOVERS = 12;

    private final Random random = Seeds.random();
    private final List<Map<Resource, Long>> footprints = new ArrayList<>();
    private SqlStep sql;

    @Override
    Cluster createCluster() throws IOException {
        // The serial collector would leave garbage in three of four full collections, which counts as live.
        return new Cluster().withRecoveryPoints().withClassArchive().withJavaOption("-XX:+AlwaysPreTouch")
                .withJavaOption("-XX:MarkSweepAlwaysCompactCount=1");
    }

    @Override
    List<Step> createSteps() {
        List<Step> steps = super.createSteps();
        sql = steps.stream().filter(SqlStep.class::isInstance).map(SqlStep.class::cast).findAny().orElseThrow();
        return steps;
    }

    @Test
    @Order(UNDER_LOAD)
    void featuresSurviveRandomFaultsAndNothingKeepsGrowing() throws Exception {
        List<Server> servers = cluster().servers();
        Path mappings = Path.of("/proc", Long.toString(servers.get(0).jvm().orElseThrow().pid()), "maps");
        assertThat(mappings).content().containsPattern("/lib/classes-.*\\.jsa");
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        for (int round = 0; round < FAULTS; round++) {
            if (round % faults.size() == 0) { // Every fault occurs once before any is repeated.
                Collections.shuffle(faults, random);
            }
            Fault fault = faults.get(round % faults.size());
            Server server = servers.get(random.nextInt(fault.endsServer() ? 1 : 0, servers.size()));
            Instant next = Instant.now().plus(INTERVAL);
            survive(fault + " with " + server, () -> fault.inject(cluster(), server));
            giveAllRolesToTheFirstServer(round == 0);
            while (Instant.now().isBefore(next)) {
                keepUp();
            }
            footprints.add(Footprint.of(servers.get(0), cluster().database(), Path.of("target", "soak", "fault-" + (round + 1))));
            System.out.println("SoakTest: after fault " + (round + 1) + " " + footprints.get(round));
        }
        cluster().awaitRecoveryPoint();
        assertThat(servers.get(0).run("milena", "backup", "verify", "--tiered")).anyMatch(line -> line.contains("is intact"));
        assertThat(Resource.values()).allSatisfy(resource -> assertThat(medianOfThird(2, resource)).as("%s in the last third", resource)
                .isLessThanOrEqualTo(medianOfThird(1, resource) + resource.tolerance()));
    }

    /** A role needs classes, threads and connections. They would look like a leak if the measured server got the role late. */
    private void giveAllRolesToTheFirstServer(boolean firstRound) throws Exception {
        List<Server> servers = cluster().servers();
        if (firstRound || sql.victim().orElseThrow() != servers.get(0)) {
            survive("handover to the first server", () -> Fault.STOP_SERVER.inject(cluster(), servers.get(1)));
        }
        // Either of the other two can succeed a controller.
        int stops = 0;
        for (Server controller = controller(); controller != servers.get(0); controller = controller()) {
            Server other = controller;
            assertThat(stops++).as("stops of a controller that the first server did not succeed").isLessThan(MAX_HANDOVERS);
            survive("handover of the controller", () -> Fault.STOP_SERVER.inject(cluster(), other));
        }
    }

    private Server controller() {
        return Wait.forValue("the controller", () -> {
            int id = cluster().administrator().kafka().describeMetadataQuorum().quorumInfo().get().leaderId();
            return cluster().servers().stream().filter(server -> server.id() == id).findAny();
        }, Optional::isPresent).orElseThrow();
    }

    private long medianOfThird(int third, Resource resource) {
        List<Long> values = footprints.subList(third * FAULTS / 3, (third + 1) * FAULTS / 3).stream().map(each -> each.get(resource))
                .sorted().toList();
        return values.get(values.size() / 2);
    }
}
