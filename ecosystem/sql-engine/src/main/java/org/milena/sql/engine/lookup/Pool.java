package org.milena.sql.engine.lookup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A bounded set of open resources by key. Beyond the bound, the least recently used one that is not in use is closed. Thread-safe. */
final class Pool<K, V> {
    /** One use of a resource. A resource that is removed meanwhile is closed after its last use. */
    final class Use implements AutoCloseable {
        private final Slot slot;

        private Use(Slot slot) {
            this.slot = slot;
        }

        V get() {
            return slot.value;
        }

        /** Makes the next use open a new resource. */
        void discard() {
            synchronized (Pool.this) {
                slots.values().remove(slot);
                slot.removed = true;
            }
        }

        @Override
        public void close() {
            boolean last;
            synchronized (Pool.this) {
                slot.usedNanos = System.nanoTime();
                last = --slot.users == 0 && slot.removed;
            }
            if (last) {
                closer.accept(slot.value);
            }
        }
    }

    private final class Slot {
        private final V value;
        private int users;
        private long usedNanos;
        private boolean removed;

        private Slot(V value) {
            this.value = value;
        }
    }

    private final Map<K, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);
    private final Consumer<V> closer;

    Pool(Consumer<V> closer) {
        this.closer = closer;
    }

    Use use(K key, int bound, Supplier<V> opener) {
        Use use;
        synchronized (this) {
            Slot slot = slots.computeIfAbsent(key, absent -> new Slot(opener.get()));
            slot.users++;
            use = new Use(slot);
        }
        closeUnused(slot -> slots.size() > bound);
        return use;
    }

    synchronized List<V> values() {
        return slots.values().stream().map(slot -> slot.value).toList();
    }

    void closeIdle(Duration idleTime) {
        closeUnused(slot -> System.nanoTime() - slot.usedNanos >= idleTime.toNanos());
    }

    private void closeUnused(Predicate<Slot> condition) {
        List<V> unused = new ArrayList<>();
        synchronized (this) {
            slots.values().removeIf(slot -> slot.users == 0 && condition.test(slot) && unused.add(slot.value));
        }
        unused.forEach(closer);
    }
}
