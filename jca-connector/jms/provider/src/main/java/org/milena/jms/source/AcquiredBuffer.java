package org.milena.jms.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.client.AcquiredRecord;
import org.milena.client.ConsumedRecord;
import org.milena.client.RecordLock;
import org.milena.protocol.KeyHash;

/**
 * The records that a {@link ShareReceiver} has acquired and not handed out, and who may take them. Not thread-safe.
 *
 * <p>The broker sends a message group's next records while the client holds the earlier ones. A {@link UnitOfWork} that has taken a record of a group
 * therefore <em>owns</em> the group until it has settled that record, and only the owner takes the group's next ones.
 */
final class AcquiredBuffer {

    /** @param key the hash of the record's key; null without one */
    private record Buffered(AcquiredRecord record, Long key, long arrivalNanos) {
    }

    /** @param unsettled the records that the owner has taken */
    private record Group(Object owner, Set<RecordLock> unsettled) {
    }

    private final Deque<Buffered> records = new ArrayDeque<>();
    private final Map<Long, Group> groups = new HashMap<>();
    /** The groups whose next records were given back, because the owner did not take them. */
    private final Set<Long> paused = new HashSet<>();
    private long bytes;

    int size() {
        return records.size();
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** It must not be empty. */
    long firstArrivalNanos() {
        return records.element().arrivalNanos;
    }

    /** If the broker knows of no earlier record of the group, the owner has lost its locks, or another process has ended its transaction. */
    void add(AcquiredRecord record, long nowNanos) {
        Long key = keyOf(record.record());
        Group group = key == null ? null : groups.get(key);
        if (group != null && !record.lock().follows() && group.unsettled.stream().noneMatch(RecordLock::isHeld)) {
            disown(key);
        }
        records.add(new Buffered(record, key, nowNanos));
        bytes += bytesOf(record.record());
    }

    private static Long keyOf(ConsumedRecord record) {
        return record.key() == null ? null : KeyHash.of(record.key());
    }

    private static long bytesOf(ConsumedRecord record) {
        return record.value() == null ? 0 : record.value().length;
    }

    /** Returns the first record that this unit of work may take, or null. */
    AcquiredRecord take(Object unit) {
        paused.removeIf(key -> ownerOf(key) == unit);
        for (Iterator<Buffered> iterator = records.iterator(); iterator.hasNext();) {
            Buffered next = iterator.next();
            Object owner = ownerOf(next.key);
            if (owner != null && owner != unit) {
                continue;
            }
            iterator.remove();
            bytes -= bytesOf(next.record.record());
            if (next.record.lock().isHeld()) {
                if (next.key != null) {
                    groups.computeIfAbsent(next.key, key -> new Group(unit, new HashSet<>())).unsettled.add(next.record.lock());
                }
                return next.record;
            }
        }
        return null;
    }

    /** Null for a record without a key, and for a group without an owner. */
    private Object ownerOf(Long key) {
        Group group = key == null ? null : groups.get(key);
        return group == null ? null : group.owner;
    }

    /** A record has been accepted, committed or released. Returns whether that has freed its group. */
    boolean settled(Receipt receipt) {
        Long key = groups.isEmpty() ? null : keyOf(receipt.record());
        Group group = key == null ? null : groups.get(key);
        boolean freed = group != null && group.unsettled.remove(receipt.lock()) && group.unsettled.isEmpty();
        if (freed) {
            disown(key);
        }
        return freed;
    }

    private void disown(Long key) {
        groups.remove(key);
        paused.remove(key);
    }

    /** Returns the waiters for which there is a record, in their order. */
    <T> List<T> servable(Map<T, Object> unitsByWaiter) {
        if (records.isEmpty() || unitsByWaiter.isEmpty()) {
            return List.of();
        }
        Set<Object> owners = new HashSet<>();
        Set<Long> unowned = new HashSet<>();
        int free = 0;
        for (Iterator<Buffered> iterator = records.iterator(); iterator.hasNext() && free < unitsByWaiter.size();) {
            Long key = iterator.next().key;
            Object owner = ownerOf(key);
            if (owner != null) {
                owners.add(owner);
            } else if (key == null || unowned.add(key)) {
                free++;
            }
        }
        List<T> servable = new ArrayList<>();
        for (Map.Entry<T, Object> waiter : unitsByWaiter.entrySet()) {
            if (owners.contains(waiter.getValue()) || free-- > 0) {
                servable.add(waiter.getKey());
            }
        }
        return servable;
    }

    /**
     * The groups of which the broker is to send no further record.
     *
     * @param starving the units of work that wait, and for which there is no record
     */
    Set<Long> unfollowed(Collection<Object> starving) {
        Set<Long> keys = new HashSet<>(paused);
        if (!starving.isEmpty()) {
            records.stream().map(Buffered::key).filter(key -> key != null && !starving.contains(ownerOf(key))).forEach(keys::add);
        }
        return keys;
    }

    /** The groups that none of these units of work may take. */
    Set<Long> ownedByOthers(Collection<Object> units) {
        Set<Object> own = new HashSet<>(units);
        return groups.keySet().stream().filter(key -> !own.contains(ownerOf(key))).collect(Collectors.toSet());
    }

    /** Removes and returns all records. */
    List<AcquiredRecord> clear() {
        records.stream().map(Buffered::key).filter(key -> ownerOf(key) != null).forEach(paused::add);
        List<AcquiredRecord> all = records.stream().map(Buffered::record).toList();
        records.clear();
        bytes = 0;
        return all;
    }
}
