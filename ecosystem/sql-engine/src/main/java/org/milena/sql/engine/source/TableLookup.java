package org.milena.sql.engine.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.SimpleCounter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.flink.table.functions.FunctionContext;
import org.apache.flink.table.functions.LookupFunction;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;
import org.milena.sql.engine.catalog.JobSettings;
import org.milena.sql.engine.catalog.Unreadable;
import org.milena.sql.engine.drop.DeadLetters;
import org.milena.sql.engine.drop.DropCause;
import org.milena.sql.engine.drop.UnreadableRecords;
import org.rocksdb.RocksDBException;

/**
 * The table of a stream-table join. Each subtask reads the whole table before its first record, so the table is in no checkpoint and has no TTL. In
 * a live query, a look-up first catches up with the topic unless that has just been done. The join therefore waits during the table's outage.
 */
public final class TableLookup extends LookupFunction {

    private static final long serialVersionUID = 1L;
    private static final long FRESH_NANOS = Duration.ofMillis(20).toNanos();

    private final Scan scan;
    private final RowType rowType;
    private final int[] keyColumns;
    /** The positions of the primary key among the arguments of a look-up. The join compares the other arguments itself. */
    private final int[] keyArguments;
    private final boolean live;
    private final long maxBytes;
    private transient Subtask subtask;

    /** @param arguments the positions in the row of the columns whose values a look-up has */
    TableLookup(Scan scan, RowType rowType, List<Integer> arguments, JobSettings settings) {
        this.scan = scan;
        this.rowType = rowType;
        this.keyColumns = scan.layout().key().columns().stream().mapToInt(rowType::getFieldIndex).toArray();
        this.keyArguments = Arrays.stream(keyColumns).map(arguments::indexOf).toArray();
        this.live = !settings.bounded();
        this.maxBytes = settings.maxStateBytes();
    }

    @Override
    public void open(FunctionContext context) throws IOException, RocksDBException {
        subtask = new Subtask(context);
        subtask.start();
    }

    @Override
    public Collection<RowData> lookup(RowData arguments) {
        RowData row = subtask.find(arguments);
        return row == null ? List.of() : List.of(row);
    }

    @Override
    public void close() {
        if (subtask != null) {
            subtask.follower.shutdownNow();
            subtask.close();
        }
    }

    /** One subtask's copy. While the stream is quiet, a thread follows the table, because compaction removes tombstones after some time. */
    private final class Subtask {

        private final ScheduledExecutorService follower = Executors.newSingleThreadScheduledExecutor(new ExecutorThreadFactory("milena-join"));
        private final ProjectedRowData key = ProjectedRowData.from(keyArguments);
        /** Only the task's thread may increment the metric. */
        private final Counter unreported = new SimpleCounter();
        private final Counter metric;
        private final TableCopy copy;
        private long caughtUpAt;
        private RuntimeException failure;

        /** All subtasks meet the same unreadable records, so only the first one reports them. */
        Subtask(FunctionContext context) throws IOException, RocksDBException {
            boolean first = context.getTaskInfo().getIndexOfThisSubtask() == 0;
            metric = first ? DropCause.UNREADABLE.counter(context.getMetricGroup()) : new SimpleCounter();
            Unreadable choice = first || scan.unreadable() == Unreadable.STOP ? scan.unreadable() : Unreadable.SKIP;
            copy = new TableCopy(scan, rowType, keyColumns, maxBytes,
                    new UnreadableRecords(choice, unreported, new DeadLetters(scan.connection(), scan.deadLetterTopic())));
            if (first && live) {
                copy.reportWarnings(context.getMetricGroup());
            }
        }

        synchronized void start() {
            catchUp();
            report();
            if (live) {
                catchUp(); // The first one may have taken long.
                follower.scheduleWithFixedDelay(this::catchUp, 1, 1, TimeUnit.SECONDS);
            }
        }

        synchronized RowData find(RowData arguments) {
            if (live && System.nanoTime() - caughtUpAt > FRESH_NANOS) {
                catchUp();
            }
            report();
            try {
                return copy.get(key.replaceRow(arguments));
            } catch (RocksDBException e) {
                throw diskFailure(e);
            }
        }

        private synchronized void catchUp() {
            if (failure != null || follower.isShutdown()) {
                return;
            }
            try {
                copy.catchUp();
                caughtUpAt = System.nanoTime();
            } catch (RocksDBException e) {
                failure = diskFailure(e);
            } catch (RuntimeException e) {
                failure = e;
            }
        }

        private void report() {
            metric.inc(unreported.getCount());
            unreported.dec(unreported.getCount());
            if (failure != null) {
                throw failure;
            }
        }

        private RuntimeException diskFailure(RocksDBException cause) {
            return new UncheckedIOException(new IOException("The copy of the table " + scan.layout().topic() + " cannot use the disk", cause));
        }

        synchronized void close() {
            copy.close();
        }
    }
}
