import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.NioDisk;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/**
 * Sites of three servers of the distribution on PostgreSQL. Each round kills a site under load when its next point is due, promotes the site that
 * follows it, and then stops and starts that one. Both times end with the first acknowledged write.
 */
final class PromotionTime {

    private static final String DATABASE_SERVER = "postgresql://127.0.0.1:20990/";
    private static final String BOOTSTRAP = IntStream.rangeClosed(1, 3).mapToObj(Base::address).collect(Collectors.joining(","));
    private static final String FIRST_WRITE = "seconds to the first write";
    private static final String LOST = "seconds of acknowledged records lost";
    private static final int RATE = 1_000;

    private record Acknowledged(TopicPartition partition, long offset, long timeMs) {
    }

    private final Path home;
    private final Path directory;
    private final Path bucket;
    private final Rounds rounds = new Rounds();
    private final List<Base> bases = new ArrayList<>();
    private final List<ExternalProcess> scripts = new ArrayList<>();

    PromotionTime(Path home, Path directory) throws IOException {
        this.home = home;
        this.directory = directory;
        this.bucket = Files.createDirectory(directory.resolve("bucket"));
    }

    boolean run() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(this::killAll)); // The servers are detached, so Ctrl-C does not reach them.
        try (Resources resources = new Resources()) {
            List<Base> active = createSite(0);
            await(launch(active, "bin/milena start"));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", BOOTSTRAP))) {
                Wait.until("three brokers", () -> admin.describeCluster().nodes().get().size() == 3);
                admin.createTopics(List.of(new NewTopic("records", Sender.PARTITIONS, (short) 3), new NewTopic("first", 1, (short) 3))).all().get();
            }
            BrokerConfig config = BrokerConfig.of(Map.of("milena.remote.url", "file:" + bucket));
            ObjectStore store = new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new NioDisk()).openObjectStore(config, resources);
            Wait.until("the first point", () -> hasPoint(store));
            PointFinder finder = PointFinder.open(store, null);
            for (int round = 1; round <= Rounds.COUNT; round++) {
                List<Base> standby = createSite(round);
                failOver(active, standby, finder);
                restart(standby);
                active = standby;
            }
        } finally {
            killAll();
        }
        rounds.print();
        return Rounds.atMost("the highest loss in s", rounds.highest(LOST, "kill"), 15)
                & Rounds.atMost("promotion / ordinary start", rounds.median(FIRST_WRITE, "promotion") / rounds.median(FIRST_WRITE, "start"), 1.5);
    }

    private static boolean hasPoint(ObjectStore store) {
        return !BackupBucket.clusters(store).join().isEmpty() && !PointFinder.open(store, null).list().isEmpty();
    }

    private List<Base> createSite(int number) throws IOException {
        try (ExternalProcess psql = ExternalProcess.start(List.of("psql", "-X", "-c", "CREATE DATABASE site" + number,
                DATABASE_SERVER + "postgres?user=milena"), Map.of())) {
            psql.awaitSuccess(Base.PATIENCE);
        }
        List<Base> site = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            site.add(new Base(home, directory.resolve("site-" + number + "-" + id), id, "-Xms128m -Xmx1g").configure(bucket,
                    "milena.datasource.url=jdbc:" + DATABASE_SERVER + "site" + number + "?user=milena", "default.replication.factor=3",
                    "min.insync.replicas=2"));
        }
        bases.addAll(site);
        return site;
    }

    private void failOver(List<Base> active, List<Base> standby, PointFinder finder) throws Exception {
        List<ExternalProcess> following = launch(standby, "bin/milena restore --follow; bin/milena start");
        Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
        long killMs;
        try (Sender sender = new Sender(BOOTSTRAP, "records")) {
            Sender.Acknowledgements note = (due, record) ->
                    acknowledged.add(new Acknowledged(new TopicPartition(record.topic(), record.partition()), record.offset(), now()));
            sender.send(1);
            long loadMs = now();
            PointHeader point;
            do {
                sender.steady(RATE, 200, note);
                point = finder.find(Selection.NEWEST).header();
            } while (point.timeMs() < loadMs || !haveReached(following, point));
            sender.steady(RATE, point.timeMs() + Recovery.INTERVAL_MS - now(), note);
            active.forEach(Base::kill);
            killMs = now();
        }
        ExternalProcess promotion = launch(standby.subList(0, 1), "bin/milena promote").get(0);
        rounds.add(FIRST_WRITE, "promotion", secondsToFirstWrite());
        await(List.of(promotion));
        await(following);
        rounds.add(LOST, "kill", (killMs - firstLostMs(acknowledged, killMs)) / 1e3);
    }

    private static boolean haveReached(List<ExternalProcess> following, PointHeader point) {
        for (ExternalProcess standby : following) {
            if (!standby.isAlive()) {
                throw new IllegalStateException(standby.describe("has ended"));
            }
        }
        String message = "has recovery point " + point.describe();
        return following.stream().allMatch(standby -> standby.out().stream().anyMatch(line -> line.contains(message)));
    }

    private static long firstLostMs(Queue<Acknowledged> acknowledged, long killMs) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", BOOTSTRAP))) {
            var ends = admin.listOffsets(acknowledged.stream().map(Acknowledged::partition).distinct()
                    .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()))).all().get();
            return acknowledged.stream().filter(record -> record.offset >= ends.get(record.partition).offset()).mapToLong(Acknowledged::timeMs).min()
                    .orElse(killMs);
        }
    }

    private void restart(List<Base> site) throws ExecutionException {
        await(launch(site, "bin/milena stop"));
        List<ExternalProcess> starting = launch(site, "bin/milena start");
        rounds.add(FIRST_WRITE, "start", secondsToFirstWrite());
        await(starting);
    }

    private static double secondsToFirstWrite() throws ExecutionException {
        long startMs = now();
        try (Sender sender = new Sender(BOOTSTRAP, "first")) {
            sender.send(1);
            return (now() - startMs) / 1e3;
        }
    }

    private static long now() {
        return System.currentTimeMillis();
    }

    private List<ExternalProcess> launch(List<Base> site, String script) {
        List<ExternalProcess> launched = site.stream().map(base -> base.launch(script)).toList();
        scripts.addAll(launched);
        return launched;
    }

    private static void await(List<ExternalProcess> processes) {
        processes.forEach(process -> process.awaitSuccess(Base.PATIENCE));
    }

    private void killAll() {
        scripts.forEach(ExternalProcess::close);
        bases.forEach(Base::kill);
    }
}
