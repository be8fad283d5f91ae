package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.log.DelegatingDisk;
import org.milena.broker.log.Disk;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;

class NodeIdResolverTest {

    private static final OptionalInt UNSET = OptionalInt.empty();

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final List<Path> syncedDirectories = new ArrayList<>();
    private final Disk disk = new DelegatingDisk(new NioDisk()) {
        @Override
        public void syncDirectory(Path directory) {
            syncedDirectories.add(directory);
        }
    };

    private Path logs(String server) {
        return dir.resolve(server).resolve("logs");
    }

    /** Returns the {@link NodeIdResolver} of a server whose data directory has the given name. */
    private NodeIdResolver ids(String server) throws IOException {
        Files.createDirectories(logs(server));
        return new NodeIdResolver(store, store, "shared", disk, dir.resolve(server), List.of(logs(server)));
    }

    private void writeMetaProperties(String server, String text) throws IOException {
        Files.createDirectories(logs(server));
        Files.writeString(logs(server).resolve("meta.properties"), text);
    }

    private void register(int id, Member.State state) {
        store.register(new Member(id, store.newIncarnation(id, 0), 0, state, List.of(new Address("PLAINTEXT", "there.example", 9092)), null, 1));
    }

    private void createTopicOn(InMemoryMetadataStore metadata, int broker) {
        metadata.createTopic(new TopicRow(Uuid.randomUuid(), "t", false, false,
                List.of(new PartitionRow(0, broker, 0, List.of(broker), List.of(broker), 0)),
            Map.of()));
    }

    @Test
    void identicallyConfiguredServersGetDistinctStableIds() throws Exception {
        assertThat(ids("a").choose(UNSET)).isEqualTo(1);
        register(1, Member.State.ACTIVE);
        assertThat(ids("b").choose(UNSET)).isEqualTo(2);
        assertThat(ids("c").choose(UNSET)).as("2 has not registered yet").isEqualTo(3);
        assertThat(ids("b").choose(UNSET)).isEqualTo(2);
        assertThat(ids("a").choose(UNSET)).isEqualTo(1);
    }

    @Test
    void anAssignedIdIsStoredDurably() throws Exception {
        ids("a").choose(UNSET);
        assertThat(syncedDirectories).containsExactly(dir.resolve("a"));
    }

    @Test
    void anIdFromTheConfigOrALogDirectoryIsUsed() throws Exception {
        assertThat(ids("a").choose(OptionalInt.of(7))).isEqualTo(7);
        writeMetaProperties("b", "version=0\nbroker.id=5\n");
        assertThat(ids("b").choose(UNSET)).isEqualTo(5);
        assertThat(ids("b").choose(OptionalInt.of(6))).as("the mismatch is rejected later, by the logs").isEqualTo(6);
        writeMetaProperties("c", "node.id=no number\n");
        assertThat(ids("c").choose(UNSET)).as("an id that was never used").isEqualTo(8);
    }

    @Test
    void theFirstBrokerSetsTheClusterIdAndOtherClusterIdsAreRejected() throws Exception {
        writeMetaProperties("a", "version=1\ncluster.id=A\nnode.id=1\n");
        writeMetaProperties("b", "version=1\ncluster.id=B\nnode.id=1\n");
        assertThat(ids("a").choose(UNSET)).isEqualTo(1);
        assertThat(store.clusterId(null)).isEqualTo("A");
        assertThatThrownBy(() -> ids("b").choose(UNSET)).isInstanceOf(ConfigException.class).hasMessage("This broker has data of cluster B (see "
            + logs("b").resolve("meta.properties")
                    + "), but the metadata database (shared) belongs to cluster A. Set milena.datasource.url to the database of the broker's own "
                    + "cluster. To join the other cluster without the data, move " + logs("b") + " and "
            + dir.resolve("b").resolve("meta.properties") + " away. To keep the topics, first run the broker with its own database and copy them "
            + "with MirrorMaker or another Kafka client: see docs/operate/upgrading.md");
    }

    @Test
    void aRestoredDatabaseMayHaveReplicasBeforeItHasBrokers() throws Exception {
        store.alterConfigs("import", "import", Map.of("source", "a recovery point"));
        createTopicOn(store, 1);
        assertThat(ids("b").choose(OptionalInt.of(2))).isEqualTo(2);
    }

    @Test
    void noBrokerCanJoinABrokerOfAnEarlierRelease() throws Exception {
        createTopicOn(store, 1);
        assertThatThrownBy(() -> ids("b").choose(UNSET)).isInstanceOf(ConfigException.class)
                .hasMessage("The metadata database (shared) belongs to broker 1, which has not been started with this release yet. "
                        + "Upgrade and start that broker first, because an earlier release cannot share its database. "
                        + "If this is that broker, set node.id");
        writeMetaProperties("a", "version=1\nnode.id=1\n");
        assertThat(ids("a").choose(UNSET)).isEqualTo(1);
        register(1, Member.State.STOPPED);
        assertThat(ids("b").choose(UNSET)).isEqualTo(2);
    }

    @Test
    void aReleaseThatIsTooOldForTheClusterIsRefusedBeforeAnythingElse() throws Exception {
        store.raiseLevel(Membership.LEVEL + 1, Set.of());
        NodeIdResolver ids = ids("a");
        assertThatThrownBy(() -> ids.choose(UNSET)).isInstanceOf(UnsupportedVersionException.class)
                .hasMessageStartingWith("This release is too old to join the cluster");
        assertThat(dir.resolve("a").resolve("meta.properties")).doesNotExist();
    }

    @Test
    void theIdOfARunningBrokerIsRejected() throws Exception {
        NodeIdResolver ids = ids("a");
        int[] pauses = new int[1];
        Runnable countPause = () -> pauses[0]++;
        ids.rejectDuplicateId(1, countPause);
        assertThat(pauses[0]).as("the id is not registered").isZero();
        register(1, Member.State.STOPPED);
        ids.rejectDuplicateId(1, countPause);
        assertThat(pauses[0]).as("the broker has stopped").isZero();
        register(1, Member.State.ACTIVE);
        ids.rejectDuplicateId(1, countPause);
        assertThat(pauses[0] * NodeIdResolver.CHECK_INTERVAL_MS).as("ms waited for a heartbeat, which is sent twice per second").isGreaterThan(1_000);
        long incarnation = store.view().members().get(0).incarnation();
        pauses[0] = 0;
        assertThatThrownBy(() -> ids.rejectDuplicateId(1, () -> {
            if (++pauses[0] == 5) {
                store.heartbeat(1, incarnation);
            }
        })).isInstanceOf(ConfigException.class)
                .hasMessage("Another running server is already broker 1 of this cluster, at there.example:9092. Set another node.id for this server, "
                        + "or remove the key. If its data directory is a copy of the other server's, move " + logs("a") + " and "
            + dir.resolve("a").resolve("meta.properties") + " away first");
    }

    @Test
    void aFileDatabaseAllowsOnlyOneBroker() throws Exception {
        try (Database database = Database.open(DatabaseSettings.h2File(dir.resolve("m")))) {
            NodeIdResolver ids = new NodeIdResolver(new DatabaseMetadataStore(database), new DatabaseMemberStore(database), "file", disk, dir,
                    List.of(logs("a")));
            assertThat(ids.choose(UNSET)).isEqualTo(1);
            assertThat(ids.choose(OptionalInt.of(2))).isEqualTo(2);
            assertThat(dir.resolve("meta.properties")).doesNotExist();
            ids.rejectSecondBroker(2, store.load());
            createTopicOn(store, 1);
            ids.rejectSecondBroker(1, store.load());
            assertThatThrownBy(() -> ids.rejectSecondBroker(2, store.load())).isInstanceOf(ConfigException.class)
                .hasMessage("The metadata database (file) belongs to broker 1, but this server is broker 2. Only a PostgreSQL database can be "
                        + "shared. Set milena.datasource.url to one PostgreSQL database on both, or to a separate database for this server");
        }
    }
}
