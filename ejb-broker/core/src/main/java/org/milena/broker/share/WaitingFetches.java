package org.milena.broker.share;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The fetches that wait for records of one share-partition, in their order of arrival. Not thread-safe. */
final class WaitingFetches {

    private final Map<Runnable, Fetcher> fetches = new LinkedHashMap<>();

    void add(Runnable wake, Fetcher fetcher) {
        fetches.put(wake, fetcher);
    }

    void remove(Runnable wake) {
        fetches.remove(wake);
    }

    boolean isEmpty() {
        return fetches.isEmpty();
    }

    /**
     * Removes and returns the first fetch that has work to do, or null.
     *
     * @param kind is the same object for fetches that have the same work, of which only one is asked; null for a fetch that has its own
     */
    Runnable takeFirst(Function<Fetcher, Object> kind, Predicate<Fetcher> hasWork) {
        List<Object> asked = new ArrayList<>(0);
        for (Iterator<Map.Entry<Runnable, Fetcher>> waiting = fetches.entrySet().iterator(); waiting.hasNext();) {
            Map.Entry<Runnable, Fetcher> each = waiting.next();
            Runnable wake = each.getKey();
            Object shared = kind.apply(each.getValue());
            if (asked.contains(shared)) {
                continue;
            }
            if (hasWork.test(each.getValue())) {
                waiting.remove();
                return wake;
            }
            if (shared != null) {
                asked.add(shared);
            }
        }
        return null;
    }

    List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(fetches.keySet());
        fetches.clear();
        return all;
    }
}
