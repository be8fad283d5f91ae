import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.milena.testing.server.FileTrees;

/** The time of {@code bin/milena restore} for all partitions onto one node. The restore of an empty topic shows how much of it is the JVM's start. */
final class RestoreTime {

    private static final String WHAT = "seconds";
    private static final String EMPTY = "no records";
    private static final int MEBIBYTES = Recovery.variable("RESTORE_MB", 256);
    private static final String SMALL = MEBIBYTES + " MiB";
    private static final String LARGE = 10 * MEBIBYTES + " MiB";

    private RestoreTime() {
    }

    static boolean run(Path home, Path directory) throws Exception {
        Path bucket = directory.resolve("bucket");
        Map<String, String> points = takePoints(directory.resolve("cluster"), bucket);
        Base base = new Base(home, directory.resolve("base"), 1, "-Xmx192m");
        Rounds rounds = new Rounds();
        Rounds.Turn restore = side -> {
            base.configure(bucket).run("sync");
            long start = System.nanoTime();
            base.run("bin/milena restore --rehearsal --nodes 1 --point " + points.get(side));
            rounds.add(WHAT, side, (System.nanoTime() - start) / 1e9);
            FileTrees.delete(base.directory());
        };
        Rounds.alternate(restore, EMPTY, SMALL, LARGE);
        rounds.print();
        double fixed = rounds.median(WHAT, EMPTY);
        System.out.printf("  %-60s %.2f%n", "the ratio without the time for no records",
                (rounds.median(WHAT, LARGE) - fixed) / (rounds.median(WHAT, SMALL) - fixed));
        return Rounds.atMost("time, ten times / once the data", rounds.median(WHAT, LARGE) / rounds.median(WHAT, SMALL), 12);
    }

    private static Map<String, String> takePoints(Path directory, Path bucket) throws Exception {
        Map<String, String> points = new HashMap<>();
        long records = ((long) MEBIBYTES << 20) / Sender.VALUE_BYTES;
        try (EmbeddedCluster cluster = new EmbeddedCluster(directory, bucket); Sender sender = new Sender(cluster.bootstrap(), "records")) {
            cluster.createTopic("records", Sender.PARTITIONS);
            points.put(EMPTY, cluster.awaitPoint().id());
            sender.send(records);
            points.put(SMALL, cluster.awaitPoint().id());
            sender.send(9 * records);
            points.put(LARGE, cluster.awaitPoint().id());
        }
        FileTrees.delete(directory); // The bucket then fits in the page cache.
        return points;
    }
}
