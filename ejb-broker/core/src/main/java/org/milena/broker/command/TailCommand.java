package org.milena.broker.command;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.log.StoredLog;

/** Lists and exports the records on a node of a replaced cluster that its successor lacks. It only reads the log directories. */
final class TailCommand {

    private static final String ROW = "%-40s  %12s  %12s  %10s";

    /** What tells the generation of a node. One that has left no trace has the same later records as a node of the generation before. */
    private record Traces(int lastEpoch, Set<Uuid> topicIds) {

        /** The restored topics of a generation have higher leader epochs than those before. A promotion alone has none. */
        boolean hasWrittenSince(Generations.Origin origin) {
            return origin.epochFloor() > 0 && origin.epochFloor() <= lastEpoch;
        }

        /** A new topic begins with leader epoch 0 in every generation. */
        boolean hasTopicCreatedBetween(PointFinder finder, PointId origin, PointId later) {
            Set<Uuid> created = topicIdsOf(read(finder, later));
            try {
                created.removeAll(topicIdsOf(read(finder, origin)));
            } catch (BackupException expired) { // Nothing can be compared with that point anyway.
                return true;
            }
            return !Collections.disjoint(created, topicIds);
        }

        private static Set<Uuid> topicIdsOf(Snapshot point) {
            return point.catalog().topics().stream().map(Catalog.Topic::id).collect(Collectors.toCollection(HashSet::new));
        }
    }

    private final Session session;
    private final Arguments arguments;
    private long total;

    TailCommand(Session session, Arguments arguments) {
        this.session = session;
        this.arguments = arguments;
    }

    void run() {
        PointFinder finder = session.retries().limited(() -> session.openBucket(arguments.clusterId()));
        try {
            List<StoredLog> logs = StoredLog.in(session.context().disk(), session.config().logDirs());
            if (logs.isEmpty()) {
                throw new BackupException("The log directories " + session.config().logDirs() + " have no logs. "
                        + "Run this on a node of the old cluster");
            }
            int lastEpoch = -1;
            for (StoredLog log : logs) {
                lastEpoch = Math.max(lastEpoch, log.lastEpoch());
            }
            Snapshot point = find(finder, new Traces(lastEpoch, logs.stream().map(StoredLog::topicId).collect(Collectors.toSet())));
            session.print("Node " + session.config().nodeId() + " has these records from after recovery point " + point.header().describe() + ":");
            session.print(String.format(Locale.ROOT, ROW, "PARTITION", "FIRST OFFSET", "LAST OFFSET", "RECORDS"));
            for (StoredLog log : logs) {
                if (Catalog.Topic.belongsToUsers(log.partition().topic())) {
                    report(log, point.copy(new PartitionId(log.topicId(), log.partition().partition())));
                }
            }
        } catch (FileAlreadyExistsException e) {
            throw new BackupException(e.getFile() + " exists already. Export to another directory", e);
        } catch (IOException e) {
            throw new UncheckedIOException("A file cannot be read or written: " + e, e);
        }
        boolean isExported = arguments.export() != null && total > 0;
        session.print("That is " + total + " in all." + (isExported ? " They are in " + arguments.export().toAbsolutePath() + "." : ""));
        session.print("Other nodes may have more. The last records of a partition may never have been acknowledged.");
    }

    private Snapshot find(PointFinder finder, Traces node) {
        return session.retries().limited(() -> {
            PointId id = arguments.selection().point() != null ? arguments.selection().point() : restoredPoint(finder, node);
            return read(finder, id);
        });
    }

    private static Snapshot read(PointFinder finder, PointId id) {
        return finder.find(new Selection(id, Long.MAX_VALUE, true));
    }

    /** The point at which the history of the latest generation leaves this node's. */
    private static PointId restoredPoint(PointFinder finder, Traces node) {
        PointId point = null;
        long generation = await(finder.bucket().generations().latest()).number();
        for (Optional<Generations.Origin> origin = finder.origin(generation); origin.isPresent(); origin = finder.origin(generation)) {
            if (node.hasWrittenSince(origin.get()) || point != null && node.hasTopicCreatedBetween(finder, origin.get().point(), point)) {
                break;
            }
            point = origin.get().point();
            generation = Math.min(generation - 1, point.chain().generation());
        }
        if (point == null) {
            boolean hasLostOrigin = generation > 0 && finder.origin(generation).isEmpty();
            throw new BackupException((hasLostOrigin ? "The bucket does not say from which point generation " + generation + " has started"
                    : "The bucket knows of no restore that has replaced this node's cluster") + ". Name a recovery point with --point");
        }
        return point;
    }

    private void report(StoredLog log, Copy copy) throws IOException {
        LogTail tail = new LogTail(log, copy);
        LogTail.Summary found = tail.read(null);
        if (found.records() > 0) {
            session.print(String.format(Locale.ROOT, ROW, log.partition(), found.firstOffset(), found.lastOffset(), found.records()));
            total += found.records();
        }
        if (found.records() > 0 && arguments.export() != null) {
            Path file = Files.createDirectories(arguments.export()).resolve(log.partition() + ".jsonl");
            try (Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW)) {
                tail.read(out);
            }
        }
        if (log.firstOffset() > copy.endOffset()) {
            session.print("  " + log.partition() + ": offsets " + copy.endOffset() + " to " + (log.firstOffset() - 1) + " have left this disk. "
                    + "If they were tiered, export them from the new cluster as displaced records.");
        }
        found.damage().forEach(damage -> session.print("  " + log.partition() + ": " + damage));
    }
}
