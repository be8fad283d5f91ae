package org.milena.broker.share;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Removes and returns the first fetch that has work to do, or null. All fetches that neither select nor follow have the same. */
    Runnable takeFirst(Predicate<Fetcher> hasWork) {
        boolean askedPlain = false;
        for (Iterator<Map.Entry<Runnable, Fetcher>> waiting = fetches.entrySet().iterator(); waiting.hasNext();) {
            Map.Entry<Runnable, Fetcher> each = waiting.next();
            Runnable wake = each.getKey();
            boolean isPlain = each.getValue().selector() == null && !each.getValue().follows();
            if (!(isPlain && askedPlain) && hasWork.test(each.getValue())) {
                waiting.remove();
                return wake;
            }
            askedPlain |= isPlain;
        }
        return null;
    }

    List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(fetches.keySet());
        fetches.clear();
        return all;
    }
}
