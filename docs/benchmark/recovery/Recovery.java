import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.milena.testing.server.FileTrees;

/** The program of recovery.sh. Its arguments are a directory that has the distribution in {@code home}, and the parts. */
public final class Recovery {

    static final long INTERVAL_MS = 10_000;

    /** A logger keeps its level only while it is referenced. */
    private static final Logger CLIENTS = Logger.getLogger("org.apache.kafka");

    private Recovery() {
    }

    public static void main(String[] arguments) {
        Logger.getLogger("").setLevel(Level.WARNING);
        CLIENTS.setLevel(Level.SEVERE);
        Path work = Path.of(arguments[0]);
        boolean meetsTargets = true;
        try {
            for (String part : List.of(arguments).subList(1, arguments.length)) {
                System.out.println("== " + part + ": the median (and range) of " + Rounds.COUNT + " rounds");
                Path directory = Files.createDirectory(work.resolve(part));
                meetsTargets &= run(part, work.resolve("home"), directory);
                FileTrees.delete(directory);
            }
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            meetsTargets = false;
        }
        System.exit(meetsTargets ? 0 : 1);
    }

    private static boolean run(String part, Path home, Path directory) throws Exception {
        return switch (part) {
            case "rate" -> ProducerCost.rate(directory);
            case "latency" -> ProducerCost.latency(directory);
            case "requests" -> IdleRequests.run(directory);
            case "restore" -> RestoreTime.run(home, directory);
            default -> new PromotionTime(home, directory).run();
        };
    }

    static int variable(String name, int byDefault) {
        return Integer.parseInt(System.getenv().getOrDefault(name, String.valueOf(byDefault)));
    }
}
