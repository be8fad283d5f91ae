package org.milena.setup.move;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.milena.jms.ra.move.MoveTarget;
import org.milena.setup.move.BacklogExport.Exported;

/**
 * The two steps of a move. Each can be repeated after a failure at any point. The command calls them by reflection, so their signatures have only
 * types of the JDK, and an argument that is not set is the empty string.
 */
public final class BacklogMove {

    private static final long REPORT_EVERY_MESSAGES = 100_000;

    private BacklogMove() {
    }

    /** Writes Artemis' messages to the directory, unless that has been done. Creates their destinations, but sends nothing. */
    public static void export(Path path, String bootstrapServers, String clientConfigFile) throws IOException {
        MoveDirectory directory = new MoveDirectory(path);
        FileChannel lock = directory.lock();
        try (lock; MoveTarget target = new MoveTarget(bootstrapServers, clientConfigFile, directory.plan().addressSettings())) {
            if (!directory.hasIndex()) {
                directory.writeIndex(new BacklogExport(directory, target).run());
            }
        }
    }

    /** Creates the subscriptions, sends what Milena lacks, and prints both counts of each backlog. */
    public static void send(Path path, String bootstrapServers, String clientConfigFile, PrintWriter out) throws IOException {
        MoveDirectory directory = new MoveDirectory(path);
        FileChannel lock = directory.lock();
        try (lock; MoveTarget target = new MoveTarget(bootstrapServers, clientConfigFile, directory.plan().addressSettings())) {
            Exported[] index = directory.readIndex(Exported[].class);
            for (Exported each : index) {
                subscribe(target, each, path);
            }
            out.println("Moved messages:");
            long inArtemis = 0;
            long inMilena = 0;
            for (Exported each : index) {
                inArtemis += each.messages();
                inMilena += send(target, each, path, out);
            }
            out.println(counts("total", inArtemis, inMilena));
        }
    }

    private static void subscribe(MoveTarget target, Exported exported, Path path) throws IOException {
        try {
            target.subscribe(exported.backlog(), path);
        } catch (JMSException e) {
            throw new MoveException("The " + exported.backlog() + " cannot be created: " + e.getMessage());
        }
    }

    private static long send(MoveTarget target, Exported exported, Path path, PrintWriter out) throws IOException {
        long[] reported = new long[1];
        try {
            long committed = target.send(exported.backlog(), path, exported.messages(), sent -> {
                if (sent - reported[0] >= REPORT_EVERY_MESSAGES && sent < exported.messages()) {
                    reported[0] = sent;
                    out.println("  " + exported.backlog() + ": " + sent + " of " + exported.messages() + " so far");
                }
            });
            out.println(counts(exported.backlog().toString(), exported.messages(), committed));
            if (committed != exported.messages()) {
                throw new MoveException("The counts of the " + exported.backlog() + " differ. Was the offset of its group milena-jms-move-"
                        + exported.backlog().id() + " changed?");
            }
            return committed;
        } catch (JMSException e) {
            throw new MoveException("The " + exported.backlog() + " is not completely moved: " + e.getMessage());
        }
    }

    private static String counts(String subject, long inArtemis, long inMilena) {
        return "  " + subject + ": " + inArtemis + " in Artemis, " + inMilena + " in Milena";
    }
}
