package org.milena.broker.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.ConfigDifferences;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BrokerConfig;

/** What an operator must know about a recovery point before the restored cluster serves clients, as lines of text. */
final class Summary {

    private Summary() {
    }

    static List<String> contents(Snapshot point) {
        Catalog catalog = point.catalog();
        List<String> lines = new ArrayList<>();
        lines.add("It has " + count(catalog.topics().size(), "topic") + ", " + count(catalog.partitions().size(), "partition") + " and "
                + count(catalog.access().users().size(), "user") + ".");
        if (!point.header().isComplete()) {
            lines.add("The point is partial, so it may split transactions. These partitions lack records: "
                    + point.incomplete().stream().map(TopicPartition::toString).collect(Collectors.joining(", ")) + ".");
        }
        return lines;
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** What is lost, and in which window the topics and an application's database may differ. */
    static List<String> losses(PointHeader point, Selection selection, boolean hasGaps) {
        if (point.kind() == PointHeader.Kind.FINAL && !hasGaps) {
            String condition = selection.isNewest() ? "" : ", unless a cluster has accepted writes since";
            return List.of("This is the old cluster's final point, so nothing was lost" + condition + ".",
                    "XA branches that were undecided at the fence stay in doubt. Complete them with bin/milena transactions.");
        }
        Instant time = Instant.ofEpochMilli(point.timeMs());
        Instant outcomes = Instant.ofEpochMilli(point.outcomesMs());
        String recovered = selection.atMs() == Long.MAX_VALUE ? "its own recovered time" : Instant.ofEpochMilli(selection.atMs()).toString();
        String subject = point.isComplete() ? "The topics" : "The other partitions";
        return List.of(
                subject + " have everything up to " + time + (hasGaps ? " except for the lost records above" : "") + ", and nothing later.",
                "XA: the outcomes of branches are recorded up to " + outcomes + ".",
                "  Recover an application's database to that time or later.",
                "  Its work between " + time + " and " + recovered + " is in the database without its records.",
                "  Listeners repeat their work since the point.",
                "  Undecided branches stay in doubt. Complete them with bin/milena transactions.");
    }

    static List<String> heldCleanup(Catalog point, BrokerConfig node) {
        List<String> lines = new ArrayList<>();
        lines.add("Retention and compaction are held until you release them: on the console's page Backup, or with milena backup release.");
        ConfigDifferences.describe(point, node).forEach(difference -> lines.add("  " + difference));
        return lines;
    }

    static List<String> nextSteps(PointHeader point, Nodes nodes, boolean isRehearsal, boolean hasGaps) {
        if (nodes.racks().size() == 1) {
            return List.of("Next, start the server with an empty metadata database, and restart the clients.");
        }
        String flags = (point.isComplete() && !hasGaps ? "" : " --partial") + (isRehearsal ? " --rehearsal" : "");
        return List.of("Each node needs this same point: --point " + point.id() + " --nodes " + nodes + flags,
                "Next, start all servers with one empty metadata database, and restart the clients.",
                "  Node " + nodes.first() + " imports the metadata, and the others wait for it.");
    }
}
