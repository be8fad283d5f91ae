package org.milena.broker.group.share.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.Result;
import org.milena.broker.coordinator.ShardTimer;
import org.milena.broker.group.SimWorld;

/** {@link ShareStates} on a log in memory that can be compacted and loaded again. Like the runtime, it may replay a marker late. */
final class ShardFixture implements ShardTimer {

    static final String GROUP = "작업";

    /** A record, or a marker if it has no record. */
    private record Entry(SimpleRecord record, long producerId, boolean commit) {
    }

    final Set<Long> sealed = new HashSet<>();
    private final SimWorld clock = new SimWorld();
    private final List<Entry> log = new ArrayList<>();
    private final Map<Long, Boolean> unreplayedMarkers = new HashMap<>();
    private Supplier<Result<Void>> timer;
    ShareStates states;

    ShardFixture() {
        reload();
    }

    <T> T apply(Result<T> result) {
        append(result.records(), -1);
        return result.response();
    }

    void append(List<? extends CoordinatorRecord> records, long producerId) {
        for (CoordinatorRecord record : records) {
            log.add(new Entry(new SimpleRecord(record.encodeKey(), record.encodeValue()), producerId, false));
            states.replay((ShareStateRecord) record);
        }
    }

    void appendMarker(long producerId, boolean commit) {
        log.add(new Entry(null, producerId, commit));
        unreplayedMarkers.put(producerId, commit);
    }

    boolean isEnding(long producerId) {
        return unreplayedMarkers.containsKey(producerId);
    }

    void replayMarkers() {
        unreplayedMarkers.forEach(states::endTransaction);
        unreplayedMarkers.clear();
    }

    void end(long producerId, boolean commit) {
        appendMarker(producerId, commit);
        replayMarkers();
    }

    void runTimer() {
        Supplier<Result<Void>> due = timer;
        timer = null;
        if (due != null) {
            apply(due.get());
        }
    }

    void reload() {
        timer = null;
        unreplayedMarkers.clear();
        states = new ShareStates(clock, this, GROUP::equals, topicId -> 1, producerId -> {
            if (sealed.contains(producerId)) {
                throw new InvalidTxnStateException("sealed");
            }
        });
        for (Entry entry : log) {
            if (entry.record == null) {
                states.endTransaction(entry.producerId, entry.commit);
            } else {
                states.load(MemoryRecords.withRecords(Compression.NONE, entry.record).records().iterator().next());
            }
        }
        states.loaded();
    }

    int size() {
        return log.size();
    }

    long records() {
        return log.stream().filter(entry -> entry.record != null).count();
    }

    /** Compacts at most the given number of entries, and none of an open transaction. Aborted records and tombstones are removed. */
    void compact(int limit) {
        int end = 0;
        while (end < limit && (log.get(end).producerId < 0 || markerOf(end) != null)) {
            end++;
        }
        Map<Object, Entry> latest = new HashMap<>();
        for (int i = 0; i < end; i++) {
            Entry entry = log.get(i);
            if (entry.record != null && (entry.producerId < 0 || markerOf(i).commit)) {
                latest.put(entry.record.key(), entry);
            }
        }
        log.subList(0, end).removeIf(entry -> entry.record != null && (latest.get(entry.record.key()) != entry || entry.record.value() == null));
    }

    private Entry markerOf(int index) {
        long producerId = log.get(index).producerId;
        return log.stream().skip(index).filter(entry -> entry.record == null && entry.producerId == producerId).findFirst().orElse(null);
    }

    @Override
    public void schedule(String key, long delayMs, Supplier<Result<Void>> operation) {
        timer = operation;
    }

    @Override
    public void cancel(String key) {
        timer = null;
    }

    @Override
    public boolean isScheduled(String key) {
        return timer != null;
    }
}
