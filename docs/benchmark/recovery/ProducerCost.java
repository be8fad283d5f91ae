import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import org.milena.testing.server.FileTrees;

/**
 * What the backup costs a producer. Two clusters take turns, and share this JVM's compiled code. A turn lasts two intervals, of which the second is
 * measured, so it has one hold and the upload of a whole interval's records. The next turn waits until the uploads have ended.
 */
final class ProducerCost {

    private static final String WITH = "with the backup";
    private static final String WITHOUT = "without";
    private static final int RATE = Recovery.variable("RATE", 10_000);

    /** Sends for one interval. */
    private interface Workload {
        void run(Sender sender, Rounds results, String side) throws Exception;
    }

    private ProducerCost() {
    }

    static boolean rate(Path directory) throws Exception {
        String what = "records/s";
        Rounds rounds = compare(directory, (sender, results, side) -> results.add(what, side, sender.saturate(Recovery.INTERVAL_MS)));
        return Rounds.atLeast("rate, with / without the backup", rounds.median(what, WITH) / rounds.median(what, WITHOUT), 0.95);
    }

    static boolean latency(Path directory) throws Exception {
        Rounds rounds = compare(directory, (sender, results, side) -> {
            LongStream.Builder nanos = LongStream.builder();
            sender.steady(RATE, Recovery.INTERVAL_MS, (due, record) -> nanos.add(System.nanoTime() - due));
            sender.flush();
            long[] sorted = nanos.build().sorted().toArray();
            Map.of("p50 in ms", 0.5, "p99 in ms", 0.99, "p99.9 in ms", 0.999)
                    .forEach((what, quantile) -> results.add(what, side, sorted[(int) (sorted.length * quantile)] / 1e6));
        });
        return Rounds.atMost("p99 at " + RATE + " records/s, with / without the backup",
                rounds.median("p99 in ms", WITH) / rounds.median("p99 in ms", WITHOUT), 1.2);
    }

    private static Rounds compare(Path directory, Workload workload) throws Exception {
        Rounds rounds = new Rounds();
        Path bucket = Path.of(System.getProperty("bucket")).resolve(directory.getFileName());
        try (EmbeddedCluster with = new EmbeddedCluster(directory.resolve("with"), bucket);
             EmbeddedCluster without = new EmbeddedCluster(directory.resolve("without"), null)) {
            turn(with, workload, Rounds.discarded(), WITH);
            turn(without, workload, Rounds.discarded(), WITHOUT);
            Rounds.alternate(side -> turn(side.equals(WITH) ? with : without, workload, rounds, side), WITH, WITHOUT);
        }
        FileTrees.delete(bucket);
        rounds.print();
        return rounds;
    }

    private static void turn(EmbeddedCluster cluster, Workload workload, Rounds results, String side) throws Exception {
        String topic = "records-" + System.nanoTime();
        cluster.createTopic(topic, Sender.PARTITIONS);
        try (Sender sender = new Sender(cluster.bootstrap(), topic)) {
            long startMs = System.currentTimeMillis();
            workload.run(sender, Rounds.discarded(), side);
            Cpu before = Cpu.now();
            workload.run(sender, results, side);
            before.addUseTo(results, side);
            if (side.equals(WITH)) { // A backup that has fallen behind would cost less than it should.
                results.add("age of the newest point in s", side,
                        (System.currentTimeMillis() - Math.max(startMs, cluster.status().newest().timeMs())) / 1e3);
            }
            sender.flush();
        }
        cluster.deleteTopic(topic);
        cluster.awaitUploads();
    }
}
