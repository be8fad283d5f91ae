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

    public ChainReader(BackupBucket bucket, RestoreContext.Listener listener) {
        this.bucket = bucket;
        this.listener = listener;
    }

    @Override
    public void read(Snapshot target, Map<PartitionId, Long> fromOffsets, long fromNumber, Sink sink) {
        ChainId chain = target.id().chain();
        fromOffsets.forEach((partition, from) -> {
            Copy copy = target.copy(partition);
            if (from < copy.firstOffset() && copy.firstOffset() > copy.logStartOffset()) {
                sink.start(partition, await(bucket.read(chain, List.of(copy.remote().start()))).get(0));
            }
        });
        Downloads downloads = new Downloads(chain, sink);
        Queue<CompletableFuture<Point>> points = new ArrayDeque<>();
        long next = fromNumber;
        for (long number = fromNumber; number <= target.id().number(); number++) {
            for (; next <= target.id().number() && points.size() < POINTS_AHEAD; next++) {
                points.add(bucket.point(chain.point(next)));
            }
            Point point = await(points.remove());
            long bytes = point.header().totals().bytes() - point.runs().stream().mapToLong(run -> run.extent().length()).sum();
            for (Run run : point.runs()) {
                Long from = fromOffsets.get(run.partition());
                Copy copy = target.copy(run.partition());
                if (from != null && number >= copy.since() && run.end() > Math.max(from, copy.firstOffset())) {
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
            if (!joined.isEmpty() && !canJoin(run.extent())) {
                request();
            }
            joined.add(run);
        }

        private boolean canJoin(Extent extent) {
            Extent first = joined.get(0).extent();
            return extent.pack() == first.pack() && extent.position() >= joined.get(joined.size() - 1).extent().end()
                    && extent.end() - first.position() <= WINDOW_BYTES;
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
