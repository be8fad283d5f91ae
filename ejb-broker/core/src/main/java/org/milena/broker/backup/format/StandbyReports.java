package org.milena.broker.backup.format;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.objects.ObjectStore;

/**
 * The objects by which the nodes of a standby site report their lag. A deletion leaves a marker in a bucket with versions, which slows every later
 * listing of its prefix. So a node replaces its <em>registration</em> only rarely. Its <em>progress</em> is kept beside the points, under a prefix
 * that changes with them, and expires with their chain. Nothing blocks.
 */
public final class StandbyReports {

    /** A node has the point of this time. */
    public record Report(long generation, int node, long pointMs) {

        private String name() {
            return generation + "-" + node + "-" + pointMs;
        }
    }

    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,10})-(\\d{1,18})");

    private final ObjectStore store;
    private final String backup;
    private final String registrations;

    StandbyReports(ObjectStore store, String backup) {
        this.store = store;
        this.backup = backup;
        this.registrations = backup + "standby/";
    }

    public CompletableFuture<List<Report>> registrations() {
        return list(registrations);
    }

    public CompletableFuture<Void> register(Report report) {
        return create(registrations, report);
    }

    public CompletableFuture<Void> unregister(List<Report> reports) {
        return reports.isEmpty() ? CompletableFuture.completedFuture(null)
                : store.delete(reports.stream().map(report -> registrations + report.name()).toList());
    }

    public CompletableFuture<Void> reportProgress(PointId point, Report report) {
        return create(progress(point.chain(), point.number()), report);
    }

    /** The reports of at least the last {@value Point#FULL_EVERY} points up to this one. */
    public CompletableFuture<List<Report>> progressUpTo(PointId point) {
        CompletableFuture<List<Report>> latest = list(progress(point.chain(), point.number()));
        return point.number() <= Point.FULL_EVERY ? latest : list(progress(point.chain(), point.number() - Point.FULL_EVERY))
                .thenCombine(latest, (first, second) -> Stream.concat(first.stream(), second.stream()).toList());
    }

    private String progress(ChainId chain, long number) {
        return backup + chain + "/standby/" + Point.lastFull(number) + "/";
    }

    private CompletableFuture<Void> create(String prefix, Report report) {
        return store.create(prefix + report.name(), BackupBucket.MARKER).thenRun(() -> { });
    }

    private CompletableFuture<List<Report>> list(String prefix) {
        return BackupBucket.names(store, prefix).thenApply(names -> names.stream().map(NAME::matcher).filter(Matcher::matches)
                .map(name -> new Report(Long.parseLong(name.group(1)), (int) Long.parseLong(name.group(2)), Long.parseLong(name.group(3)))).toList());
    }
}
