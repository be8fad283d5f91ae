package org.milena.broker.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The fetches that wait for records of one share-partition, in their order of arrival. Of those that have
 * {@linkplain RecordDispatcher#kindOfWork the same work}, only the first is asked, so thousands of them cost no more than one. Not thread-safe.
 */
final class WaitingFetches {

    private static final Comparator<Waiting> BY_ARRIVAL = Comparator.comparingLong(waiting -> waiting.number);

    private static final class Waiting {

        private final long number;
        private final Runnable wake;
        private final Fetcher fetcher;
        /** Null unless it is known to have the same work as others. */
        private Object kind;

        private Waiting(long number, Runnable wake, Fetcher fetcher) {
            this.number = number;
            this.wake = wake;
            this.fetcher = fetcher;
        }
    }

    private final Map<Runnable, Waiting> fetches = new LinkedHashMap<>();
    /** Those without a kind, and the first of each kind. */
    private final NavigableSet<Waiting> asked = new TreeSet<>(BY_ARRIVAL);
    private final Map<Object, NavigableSet<Waiting>> byKind = new HashMap<>();
    /** Only those with a kind. */
    private final Map<String, List<Waiting>> byMember = new HashMap<>();
    private long arrivals;

    /** A fetch that is waiting already keeps its place. */
    void add(Runnable wake, Fetcher fetcher) {
        Waiting before = fetches.get(wake);
        Waiting waiting = new Waiting(before == null ? arrivals++ : before.number, wake, fetcher);
        remove(wake);
        fetches.put(wake, waiting);
        asked.add(waiting);
    }

    void remove(Runnable wake) {
        Waiting waiting = fetches.remove(wake);
        if (waiting != null) {
            leaveKind(waiting);
            asked.remove(waiting);
        }
    }

    boolean isEmpty() {
        return fetches.isEmpty();
    }

    /** Removes and returns the first fetch that has work to do, or null. */
    Runnable takeFirst(RecordDispatcher dispatcher, Predicate<Fetcher> hasWork) {
        dispatcher.takeMembersWithNews(member -> List.copyOf(byMember.getOrDefault(member, List.of())).forEach(this::leaveKind));
        for (Waiting each = asked.isEmpty() ? null : asked.first(); each != null; each = asked.higher(each)) {
            if (each.kind == null) {
                joinKind(each, dispatcher.kindOfWork(each.fetcher));
            }
            if (asked.contains(each) && hasWork.test(each.fetcher)) {
                remove(each.wake);
                return each.wake;
            }
        }
        return null;
    }

    private void joinKind(Waiting waiting, Object kind) {
        if (kind != null) {
            waiting.kind = kind;
            byMember.computeIfAbsent(waiting.fetcher.member(), member -> new ArrayList<>(1)).add(waiting);
            NavigableSet<Waiting> alike = byKind.computeIfAbsent(kind, absent -> new TreeSet<>(BY_ARRIVAL));
            Waiting first = alike.isEmpty() ? null : alike.first();
            alike.add(waiting);
            if (first != null) {
                asked.remove(first.number < waiting.number ? waiting : first);
            }
        }
    }

    /** It is asked for itself afterwards. */
    private void leaveKind(Waiting waiting) {
        if (waiting.kind == null) {
            return;
        }
        NavigableSet<Waiting> alike = byKind.get(waiting.kind);
        alike.remove(waiting);
        if (alike.isEmpty()) {
            byKind.remove(waiting.kind);
        } else {
            asked.add(alike.first());
        }
        List<Waiting> ofMember = byMember.get(waiting.fetcher.member());
        ofMember.remove(waiting);
        if (ofMember.isEmpty()) {
            byMember.remove(waiting.fetcher.member());
        }
        waiting.kind = null;
        asked.add(waiting);
    }

    List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(fetches.keySet());
        all.forEach(this::remove);
        return all;
    }
}
