package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.log.ReplicaStart;

/** Reads records from a chain. It downloads ahead of its sink within a fixed amount of memory, and joins neighbouring runs into one request. */
public final class ChainReader implements RecordSource {

    /** One request. */
    private record Window(List<Run> runs, int bytes, CompletableFuture<List<ByteBuffer>> content) {
    }

    private static final int POINTS_AHEAD = 16;
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int WINDOWS_AHEAD = 32;
    private static final int BYTES_AHEAD = 32 << 20;

    private final BackupBucket bucket;
    private final RestoreContext.Listener listener;
    private final Findings avoided;

    public ChainReader(BackupBucket bucket, RestoreContext.Listener listener) {
        this(bucket, listener, new Findings());
    }

    /** Reads around the damage that a check of the target has found. The sink gets gaps where records are lost. */
    ChainReader(BackupBucket bucket, RestoreContext.Listener listener, Findings avoided) {
        this.bucket = bucket;
        this.listener = listener;
        this.avoided = avoided;
    }

    /** Whether one request can read an extent together with those from the first to the last. */
    static boolean canJoin(Extent first, Extent last, Extent next) {
        return next.pack() == first.pack() && next.position() >= last.end() && next.end() - first.position() <= WINDOW_BYTES;
    }

    @Override
    public void read(Snapshot target, Map<PartitionId, Long> fromOffsets, long fromNumber, Sink sink) {
        ChainId chain = target.id().chain();
        fromOffsets.forEach((partition, from) -> {
            Copy copy = target.copy(partition);
            ReplicaStart substitute = avoided.starts.get(partition);
            if (substitute != null && from < substitute.offset()) {
                sink.start(partition, ByteBuffer.wrap(substitute.toBytes()));
            } else if (from < copy.firstOffset() && copy.firstOffset() > copy.logStartOffset()) {
                sink.start(partition, await(bucket.read(chain, List.of(copy.remote().start()))).get(0));
            }
        });
        Downloads downloads = new Downloads(chain, sink);
        Queue<CompletableFuture<Point>> points = new ArrayDeque<>();
        long next = fromNumber;
        for (long number = fromNumber; number <= target.id().number(); number++) {
            for (; next <= target.id().number() && points.size() < POINTS_AHEAD; next++) {
                points.add(avoided.unreadablePoints.contains(next) ? CompletableFuture.completedFuture(null) : bucket.point(chain.point(next)));
            }
            Point point = await(points.remove());
            if (point == null) {
                continue;
            }
            long bytes = point.header().totals().bytes() - point.runs().stream().mapToLong(run -> run.extent().length()).sum();
            for (Run run : point.runs()) {
                Long from = fromOffsets.get(run.partition());
                Copy copy = target.copy(run.partition());
                boolean isWanted = from != null && number >= copy.since() && run.end() > Math.max(from, copy.firstOffset());
                if (isWanted && !avoided.damagedRuns.contains(run.extent())) {
                    downloads.add(run);
                }
                bytes += run.extent().length();
                listener.progress(bytes, target.header().totals().bytes());
            }
        }
        downloads.finish();
    }

    /** The requests in flight, in the order in which the sink gets their runs. */
    private final class Downloads {
        private final ChainId chain;
        private final Sink sink;
        private final Queue<Window> windows = new ArrayDeque<>();
        private final List<Run> joined = new ArrayList<>();
        private long bytesAhead;

        Downloads(ChainId chain, Sink sink) {
            this.chain = chain;
            this.sink = sink;
        }

        void add(Run run) {
            if (!joined.isEmpty() && !canJoin(joined.get(0).extent(), joined.get(joined.size() - 1).extent(), run.extent())) {
                request();
            }
            joined.add(run);
        }

        private void request() {
            while (windows.size() >= WINDOWS_AHEAD || bytesAhead >= BYTES_AHEAD) {
                deliver();
            }
            List<Extent> extents = joined.stream().map(Run::extent).toList();
            int bytes = extents.get(extents.size() - 1).end() - extents.get(0).position();
            windows.add(new Window(List.copyOf(joined), bytes, bucket.read(chain, extents)));
            bytesAhead += bytes;
            joined.clear();
        }

        private void deliver() {
            Window window = windows.remove();
            List<ByteBuffer> content = await(window.content);
            for (int i = 0; i < content.size(); i++) {
                sink.records(window.runs.get(i), content.get(i));
            }
            bytesAhead -= window.bytes;
        }

        void finish() {
            if (!joined.isEmpty()) {
                request();
            }
            while (!windows.isEmpty()) {
                deliver();
            }
        }
    }
}
