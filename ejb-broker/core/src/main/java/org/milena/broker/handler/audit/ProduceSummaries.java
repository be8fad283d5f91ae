package org.milena.broker.handler.audit;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps bulk producing through REST from pushing other entries out of the audit trail. A requester's first records in each
 * period get an entry each. The rest are counted by topic and result, and get one entry when the period ends. Thread-safe.
 */
final class ProduceSummaries {

    static final int SINGLE_ENTRIES = 20;
    /** Bounds the memory. Beyond it, every record gets its own entry. */
    private static final int MAX_COUNTERS = 10_000;

    /** The records of one requester that were only counted. */
    record Summary(Requester requester, Outcome outcome) {
    }

    private record Key(Requester requester, String topic, String result) {
    }

    private final Map<Requester, Integer> singleEntries = new HashMap<>();
    private final Map<Key, Long> counted = new LinkedHashMap<>();

    /** Returns false if the record needs its own entry. */
    synchronized boolean addToSummary(Requester requester, Outcome outcome) {
        if (singleEntries.size() + counted.size() >= MAX_COUNTERS) {
            return false;
        }
        if (singleEntries.getOrDefault(requester, 0) < SINGLE_ENTRIES) {
            singleEntries.merge(requester, 1, Integer::sum);
            return false;
        }
        counted.merge(new Key(requester, outcome.change().topic(), outcome.result()), 1L, Long::sum);
        return true;
    }

    synchronized List<Summary> endPeriod() {
        List<Summary> summaries = counted.entrySet().stream().map(entry -> summary(entry.getKey(), entry.getValue())).toList();
        singleEntries.clear();
        counted.clear();
        return summaries;
    }

    private static Summary summary(Key key, long records) {
        String more = records + (records == 1 ? " more record" : " more records");
        return new Summary(key.requester(), new Outcome(key.topic(), RequestedChange.onTopic(key.topic(), ": " + more, more), key.result()));
    }
}
