import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The calls to the bucket from one point to the next, with few and with many idle partitions. Each of these has a record, and another topic gets 100
 * records per second. Both clusters run at once, because no time is measured.
 */
final class IdleRequests {

    private static final String WHAT = "calls to the bucket per point";
    private static final int MANY = Recovery.variable("IDLE_PARTITIONS", 3_000);

    private IdleRequests() {
    }

    static boolean run(Path directory) {
        Rounds rounds = new Rounds();
        Map<String, Integer> sides = Map.of("few", 3, "many", MANY);
        sides.keySet().stream().map(side -> CompletableFuture.runAsync(() -> {
            try (EmbeddedCluster cluster = new EmbeddedCluster(directory.resolve(side), directory.resolve("bucket-" + side))) {
                measure(cluster, sides.get(side), rounds, side);
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        }, task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
        rounds.print();
        // The controller's look for a promotion, once a second, may fall on either side of a point.
        return Rounds.atMost("more calls with " + MANY + " idle partitions than with 3", rounds.median(WHAT, "many") - rounds.median(WHAT, "few"), 1);
    }

    private static void measure(EmbeddedCluster cluster, int idle, Rounds rounds, String side) throws Exception {
        cluster.createTopic("idle", idle);
        cluster.createTopic("busy", Sender.PARTITIONS);
        try (Sender once = new Sender(cluster.bootstrap(), "idle"); Sender sender = new Sender(cluster.bootstrap(), "busy")) {
            once.sendToEachPartition();
            cluster.awaitPoint();
            for (int round = 0; round < Rounds.COUNT; round++) {
                int before = cluster.bucketCalls();
                String last = cluster.status().newest().id();
                while (cluster.status().newest().id().equals(last)) {
                    sender.steady(100, 100, (due, record) -> { });
                }
                synchronized (rounds) {
                    rounds.add(WHAT, side, cluster.bucketCalls() - before);
                }
            }
        }
    }
}
