package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.replication.AppendGate;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.ReplicaReconciler;
import org.milena.broker.testing.SameThreadExecutor;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/** The process dies, or the power fails, at any step of the disk while a topic is made, grows or is deleted: afterwards there is all of it, or nothing. */
@SecondTier
class TopicCreationCrashTest {

    /** A long run tries every pair of two crash points, and other runs a diagonal sample. */
    private static final int STRIDE = Seeds.isLongRun() ? 1 : 13;
    private static final Path A = Path.of("/a");
    private static final Path B = Path.of("/b");

    private SimulatedDisk disk;
    private long steps;
    private long lastStep;
    private InMemoryMetadataStore store;
    private MetadataCache metadata;
    private TopicAdministration topics;
    /** What waits for the threads of the directories. */
    private final List<Runnable> waiting = new ArrayList<>();

    private void step() throws IOException {
        if (steps++ >= lastStep) {
            throw new IOException("the process is dead");
        }
    }

    private void start(Path... directories) {
        start(Long.MAX_VALUE, directories);
    }

    /** Whether the process was killed while it started. */
    private boolean startKilled(long step, Path... directories) {
        try {
            start(step, directories);
        } catch (RuntimeException e) {
            assertThat(steps).as(e.toString()).isGreaterThan(step);
        }
        return steps > step;
    }

    private void start(long step, Path... directories) {
        waiting.clear();
        steps = 0;
        lastStep = step;
        disk.fault((operation, file) -> step());
        LogFixture fixture = new LogFixture(new DelegatingDisk(disk) {
            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                step();
                return super.open(file, mode);
            }

            @Override
            public void createDirectories(Path directory) throws IOException {
                step();
                super.createDirectories(directory);
            }

            @Override
            public void delete(Path path) throws IOException {
                step();
                super.delete(path);
            }
        }, directories);
        FileLogManager logs = fixture.open();
        metadata = new MetadataCache(MetadataImages.empty("cluster"));
        CurrentBrokerConfig config = new CurrentBrokerConfig(BrokerConfig.of(Map.of()));
        ReplicaManager replicas = new ReplicaManager(logs, AppendGate.OPEN, metadata::image);
        topics = new TopicAdministration(new AdminContext(config, mortal(store), metadata, logs,
                new ReplicaReconciler(config, logs, replicas, directory -> waiting::add), new SameThreadExecutor(), directory -> waiting::add,
                (topic, deletion) -> deletion.get(), new DeletionGate(config, metadata::image, fixture.clock())), fixture.clock());
        topics.start(store.clusterId("cluster"), List.of(new BrokerImage(1, "localhost", 9092, null)));
    }

    /** Hears nothing of a process that is dead. */
    private MetadataStore mortal(MetadataStore database) {
        return (MetadataStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MetadataStore.class}, (proxy, method, arguments) -> {
            if (steps++ >= lastStep) {
                throw new IllegalStateException("the process is dead");
            }
            return method.invoke(database, arguments);
        });
    }

    private interface Change {
        void begin();
    }

    /** Whether the process was killed before it was done. */
    private boolean killed(long step, Random random, Change change) {
        steps = 0;
        lastStep = step;
        change.begin();
        while (!waiting.isEmpty()) {
            waiting.remove(random.nextInt(waiting.size())).run();
        }
        return steps > lastStep;
    }

    private void createTopic() {
        CreatableTopic topic = new CreatableTopic().setName("t").setNumPartitions(3).setReplicationFactor((short) -1);
        topic.configs().add(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(1000);
        request.topics().add(topic);
        topics.createTopics(request);
    }

    private void addPartitions() {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(1000);
        request.topics().add(new CreatePartitionsTopic().setName("t").setCount(6).setAssignments(null));
        topics.createPartitions(request);
    }

    private void isWhole(TopicImage topic, int partitions, String when) {
        assertThat(topic.partitions()).as(when).extracting(PartitionImage::leader).hasSize(partitions).containsOnly(1);
        assertThat(topic.configs()).as(when).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(topic.configsHeld()).as(when).isFalse();
        assertThat(disk.image().keySet()).as(when).filteredOn(file -> file.endsWith(TopicConfigsFile.NAME)).as("its settings beside each log").hasSize(partitions);
    }

    private void crashEverywhere(boolean powerCut, Path... directories) {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            for (int seed = 0; seed < 2; seed++) {
                Random random = new Random(seed);
                disk = new SimulatedDisk();
                store = new InMemoryMetadataStore();
                start(directories);
                killed = killed(step, random, this::createTopic);
                crash(powerCut, random);
                start(directories);
                String when = "killed before step " + step + ", seed " + seed;
                TopicImage topic = metadata.image().topic("t");
                if (topic != null || !killed) {
                    isWhole(topic, 3, when);
                }
            }
        }
    }

    private void crash(boolean powerCut, Random random) {
        if (powerCut) {
            disk.powerCut(random);
        } else {
            disk.kill();
        }
    }

    @Test
    void inOneDirectory() {
        crashEverywhere(false, A);
    }

    @Test
    void inSeveral() {
        crashEverywhere(false, A, B);
    }

    @Test
    void byAPowerCut() {
        crashEverywhere(true, A, B);
    }

    @Test
    void alsoWhenTheNextStartIsKilledToo() {
        boolean killed = true;
        int whole = 0;
        for (int step = 0; killed; step++) {
            boolean killedAgain = true;
            for (int second = step % STRIDE; killedAgain; second += STRIDE) {
                Random random = new Random(0);
                disk = new SimulatedDisk();
                store = new InMemoryMetadataStore();
                start(A);
                killed = killed(step, random, this::createTopic);
                disk.kill();
                killedAgain = startKilled(second, A);
                disk.kill();
                start(A);
                TopicImage topic = metadata.image().topic("t");
                if (topic != null) {
                    isWhole(topic, 3, "killed before step " + step + ", then before step " + second + " of the start");
                    whole++;
                }
            }
        }
        assertThat(whole).isPositive();
    }

    @Test
    void soItIsWithPartitionsThatAreAdded() {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            Random random = new Random(step);
            disk = new SimulatedDisk();
            store = new InMemoryMetadataStore();
            start(A, B);
            assertThat(killed(Long.MAX_VALUE, random, this::createTopic)).isFalse();
            killed = killed(step, random, this::addPartitions);
            disk.kill();
            start(A, B);
            TopicImage topic = metadata.image().topic("t");
            isWhole(topic, topic.partitions().size() == 3 && killed ? 3 : 6, "killed before step " + step);
        }
    }

    @Test
    void aTopicThatIsDeletedIsWholeOrGone() {
        boolean killed = true;
        int gone = 0;
        for (int step = 0; killed; step++) {
            Random random = new Random(step);
            disk = new SimulatedDisk();
            store = new InMemoryMetadataStore();
            start(A, B);
            assertThat(killed(Long.MAX_VALUE, random, this::createTopic)).isFalse();
            killed = killed(step, random, () -> topics.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("t")), (short) 5));
            disk.kill();
            start(A, B);
            String when = "killed before step " + step;
            if (metadata.image().topic("t") != null) {
                assertThat(killed).as(when).isTrue();
                isWhole(metadata.image().topic("t"), 3, when);
            } else {
                gone++;
                assertThat(killed(Long.MAX_VALUE, random, this::createTopic)).as(when).isFalse();
                assertThat(metadata.image().topic("t").partitions()).as(when + ", then created again").extracting(PartitionImage::leaderEpoch).containsOnly(0);
            }
        }
        assertThat(gone).isGreaterThan(1);
    }
}
