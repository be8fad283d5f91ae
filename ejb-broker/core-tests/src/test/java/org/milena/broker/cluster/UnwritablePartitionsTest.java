package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.operation.BrokerOperations.MemberState;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.UnwritablePartition;
import org.milena.broker.health.UnwritablePartition.Reason;
import org.milena.broker.health.UnwritablePartitions;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.Logged;

/** While the metadata database is unavailable, the survivors report exactly the partitions that cannot take writes. */
class UnwritablePartitionsTest {

    private static final long SETTLED_MS = 8_000;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2"));
    private final SimTopics topics = new SimTopics(cluster);

    private void setDatabaseUnavailable(boolean unavailable) {
        cluster.nodes.forEach(node -> node.setStoreUnreachable(unavailable));
    }

    private List<UnwritablePartition> reportOf(int broker) {
        return cluster.node(broker).broker().report().unwritable();
    }

    private static UnwritablePartition unwritable(String topic, Reason reason, int broker) {
        return new UnwritablePartition(new TopicPartition(topic, 0), reason, broker);
    }

    /** Appends a record at the leader, and returns whether it is committed within seconds. */
    private boolean takesWrites(String topic) {
        Partition leader = topics.leader(topic);
        leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });
        cluster.world.advance(SETTLED_MS);
        return leader.highWatermark() == leader.log().logEndOffset();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLossOfABrokerAndTheDatabaseIsReportedUntilTheDatabaseIsBack(boolean isCutOff) {
        topics.create("followed", 1, 2, 3);
        topics.create("led", 3, 1, 2);
        topics.create("spared", 1, 2);
        cluster.world.advance(SETTLED_MS);
        try (Logged log = new Logged(UnwritablePartitions.class.getName())) {
            setDatabaseUnavailable(true);
            if (isCutOff) {
                cluster.isolate(3);
                cluster.node(3).hang();
            } else {
                cluster.node(3).kill();
            }
            cluster.world.advance(3 * SETTLED_MS);
            assertThat(log.messages()).as("one line of each survivor").hasSize(2);
        }
        for (int survivor = 1; survivor <= 2; survivor++) {
            assertThat(reportOf(survivor))
                    .containsExactly(unwritable("followed", Reason.FOLLOWER_UNREACHABLE, 3), unwritable("led", Reason.LEADER_UNREACHABLE, 3));
        }
        var members = cluster.node(1).operations().brokers().members(new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7")).toCompletableFuture();
        assertThat(takesWrites("followed")).isFalse();
        assertThat(members.getNow(null)).extracting(member -> member.state()).containsExactly(MemberState.UP, MemberState.UP, MemberState.AWAY);
        assertThat(takesWrites("spared")).isTrue();

        setDatabaseUnavailable(false);
        cluster.world.advance(SETTLED_MS);
        assertThat(reportOf(1)).isEmpty();
        assertThat(List.of("followed", "led")).allMatch(this::takesWrites);
    }

    @Test
    void theHealthCheckAndTheMetricsNameThePartitionsAndTheBrokerStaysReady() throws IOException {
        topics.create("orders", 1, 2, 3);
        setDatabaseUnavailable(true);
        cluster.node(3).kill();
        cluster.world.advance(SETTLED_MS);

        BrokerStatus status = new BrokerStatus();
        cluster.node(1).broker().report().register(status);
        Check check = status.readiness().get(ClusterHealth.CHECK);
        assertThat(check.up()).isTrue();
        assertThat(check.data().get(Check.WARNING))
                .endsWith("orders-0: the follower on broker 3 does not respond, and cannot be removed from the ISR");
        ByteArrayOutputStream metrics = new ByteArrayOutputStream();
        cluster.node(2).broker().metrics().scrape(metrics, "text/plain");
        assertThat(metrics.toString(StandardCharsets.UTF_8)).contains("milena_partitions_unwritable{reason=\"follower_unreachable\"} 1.0",
                "milena_partitions_unwritable{reason=\"no_leader\"} 0.0",
                "milena_partition_unwritable{partition=\"0\",reason=\"follower_unreachable\",topic=\"orders\"} 1.0");
    }

    /** As on a primary without its synchronous standby, which then fails too. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aFailoverThatCannotBeStoredIsReportedAlthoughHeartbeatsSucceed(int lost) {
        List<Integer> survivors = Stream.of(1, 2, 3).filter(id -> id != lost).toList();
        topics.create("followed", survivors.get(0), survivors.get(1), lost);
        topics.create("led", lost, survivors.get(0), survivors.get(1));
        List<UnwritablePartition> expected =
                List.of(unwritable("followed", Reason.FOLLOWER_UNREACHABLE, lost), unwritable("led", Reason.LEADER_UNREACHABLE, lost));
        cluster.nodes.forEach(node -> node.store().failPartitionUpdatesWith(new IllegalStateException("no standby")));
        cluster.node(lost).kill();
        cluster.world.advance(2 * SETTLED_MS);
        assertThat(survivors).allSatisfy(id -> assertThat(cluster.node(id).broker().report().heartbeatFailure()).isEmpty())
                .allSatisfy(id -> assertThat(reportOf(id)).isEqualTo(expected));

        setDatabaseUnavailable(true);
        cluster.world.advance(SETTLED_MS);
        assertThat(survivors).allSatisfy(id -> assertThat(reportOf(id)).isEqualTo(expected));

        setDatabaseUnavailable(false);
        cluster.nodes.forEach(node -> node.store().failPartitionUpdatesWith(null));
        cluster.world.advance(SETTLED_MS);
        assertThat(survivors).allSatisfy(id -> assertThat(reportOf(id)).isEmpty());
    }

    @Test
    void anOutageOfTheDatabaseAloneReportsNothing() {
        topics.create("orders", 1, 2, 3);
        setDatabaseUnavailable(true);
        cluster.world.advance(10 * SETTLED_MS);
        assertThat(cluster.nodes).allSatisfy(node -> assertThat(reportOf(node.id)).isEmpty());
        assertThat(takesWrites("orders")).isTrue();
    }

    @Test
    void aBrokerThatRespondsAgainIsNoLongerReported() {
        topics.create("orders", 1, 2, 3);
        setDatabaseUnavailable(true);
        cluster.isolate(3);
        cluster.world.advance(SETTLED_MS);
        assertThat(reportOf(1)).hasSize(1);
        cluster.heal();
        cluster.world.advance(SETTLED_MS);
        assertThat(reportOf(1)).isEmpty();
        assertThat(takesWrites("orders")).isTrue();
    }

    @Test
    void aBrokerThatHadLeftTheIsrBlocksOnlyWhatWasUnwritableAlready() {
        topics.create("orders", 1, 2, 3);
        topics.create("pair", 1, 3);
        topics.create("single", 3);
        cluster.node(3).kill();
        cluster.world.advance(SETTLED_MS);
        assertThat(reportOf(1)).as("the controller reports these while it has the database").isEmpty();
        setDatabaseUnavailable(true);
        cluster.world.advance(SETTLED_MS);
        assertThat(reportOf(2)).containsExactly(unwritable("pair", Reason.UNDER_MIN_ISR, -1), unwritable("single", Reason.NO_LEADER, -1));
        assertThat(takesWrites("orders")).isTrue();
    }

    @Test
    void theLeaderReportsAFollowerThatRespondsButCannotWrite() {
        topics.create("orders", 1, 2, 3);
        setDatabaseUnavailable(true);
        cluster.node(3).breakDisk();
        assertThat(takesWrites("orders")).isFalse();
        cluster.world.advance(5 * SETTLED_MS);
        assertThat(reportOf(1)).containsExactly(unwritable("orders", Reason.FOLLOWER_LAGGING, 3));
    }
}
