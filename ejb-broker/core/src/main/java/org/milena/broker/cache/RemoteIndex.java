package org.milena.broker.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.milena.broker.cache.RemoteChunks.Key;

/**
 * Remote chunks in the order of their eviction, which is least recently used first, with one exception. A chunk that no reader has read to its end
 * is still needed, so it outlives the finished chunks, unless its reader has ignored it while the whole content of the index was replaced.
 *
 * <p>Not thread-safe, except for {@link #weight}.
 */
final class RemoteIndex {

    /** A chunk counts for at least this many bytes, so that a size limit also bounds the heap that the index uses. */
    private static final int MIN_WEIGHT = 4096;

    /** A chunk and its last use, by two clocks: the weight that had been added to the index by then, and the cache's ticks. */
    record Entry(Key key, RemoteBytes bytes, long usedAtWeight, long usedAtTick) {
    }

    private final Map<Key, Entry> unfinished = new LinkedHashMap<>();
    private final Map<Key, Entry> finished = new LinkedHashMap<>();
    private final int maxWeight;
    private long addedWeight;
    private volatile long weight;

    /** @param maxWeight the most that one chunk counts for */
    RemoteIndex(int maxWeight) {
        this.maxWeight = maxWeight;
    }

    long weight() {
        return weight;
    }

    int weightOf(Key key) {
        return Math.min(maxWeight, Math.max(MIN_WEIGHT, key.length()));
    }

    /** Returns null if the chunk is not in the index. */
    RemoteBytes get(Key key) {
        Entry entry = unfinished.getOrDefault(key, finished.get(key));
        return entry == null ? null : entry.bytes();
    }

    /** Adds a chunk that is not in the index, as the most recently used. */
    void add(Key key, RemoteBytes bytes, boolean isFinished, long tick) {
        weight += weightOf(key);
        addedWeight += weightOf(key);
        (isFinished ? finished : unfinished).put(key, new Entry(key, bytes, addedWeight, tick));
    }

    /** Makes a chunk the most recently used and returns its bytes, or null if it is not in the index. */
    RemoteBytes use(Key key, boolean isFinished, long tick) {
        Entry entry = take(key);
        if (entry == null) {
            return null;
        }
        (isFinished ? finished : unfinished).put(key, new Entry(key, entry.bytes(), addedWeight, tick));
        return entry.bytes();
    }

    /** Records a chunk's new place without changing the order. */
    void relocate(Key key, RemoteBytes bytes) {
        (finished.containsKey(key) ? finished : unfinished)
                .computeIfPresent(key, (any, entry) -> new Entry(key, bytes, entry.usedAtWeight(), entry.usedAtTick()));
    }

    /** Returns the removed chunk's bytes, or null if it was not in the index. */
    RemoteBytes remove(Key key) {
        Entry entry = take(key);
        if (entry == null) {
            return null;
        }
        weight -= weightOf(key);
        return entry.bytes();
    }

    private Entry take(Key key) {
        Entry entry = unfinished.remove(key);
        return entry != null ? entry : finished.remove(key);
    }

    /** Returns the next chunk to evict among those whose bytes match, or null if there is none. */
    Key victim(Predicate<RemoteBytes> where) {
        Entry needed = first(unfinished.values(), where);
        Entry done = first(finished.values(), where);
        Entry victim = done == null || needed != null && needed.usedAtWeight() + weight < done.usedAtWeight() ? needed : done;
        return victim == null ? null : victim.key();
    }

    private static Entry first(Collection<Entry> entries, Predicate<RemoteBytes> where) {
        for (Entry entry : entries) {
            if (where.test(entry.bytes())) {
                return entry;
            }
        }
        return null;
    }

    /** Returns the chunks that were last used before {@code tick}. */
    List<Entry> usedBefore(long tick) {
        List<Entry> entries = new ArrayList<>();
        unfinished.values().stream().takeWhile(entry -> entry.usedAtTick() < tick).forEach(entries::add);
        finished.values().stream().takeWhile(entry -> entry.usedAtTick() < tick).forEach(entries::add);
        return entries;
    }

    List<Entry> all() {
        return usedBefore(Long.MAX_VALUE);
    }
}
