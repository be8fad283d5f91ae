package org.milena.tests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** When each write of a client began and when it was acknowledged, by the clock that the brokers have too. Thread-safe. */
final class Ledger {

    /** In place of a point's time: nothing that was acknowledged may be missing. */
    static final long NO_LOSS = Long.MAX_VALUE;

    private static final long NEVER = Long.MAX_VALUE;

    private record Write(long beganMs, long acknowledgedMs) {
    }

    private final String what;
    private final Map<String, Write> writes = new ConcurrentHashMap<>();

    Ledger(String what) {
        this.what = what;
    }

    void begin(String id) {
        writes.put(id, new Write(System.currentTimeMillis(), NEVER));
    }

    void acknowledge(String id) {
        writes.put(id, new Write(writes.get(id).beganMs, System.currentTimeMillis()));
    }

    List<String> acknowledgedBefore(long timeMs) {
        return writes.keySet().stream().filter(id -> writes.get(id).acknowledgedMs < timeMs).toList();
    }

    /**
     * Asserts that a site has, once each, all writes that were acknowledged before the point, and none that began after it. The ledger then forgets
     * the lost ones, and requires the others of every later site.
     */
    void assertRestored(Collection<String> present, long pointMs) {
        assertThat(present).as(what).doesNotHaveDuplicates().containsAll(acknowledgedBefore(pointMs))
                .isSubsetOf(writes.keySet().stream().filter(id -> writes.get(id).beganMs <= pointMs).toList());
        long lost = acknowledgedBefore(NEVER).stream().filter(id -> !present.contains(id)).count();
        DisasterRecoveryTest.log(what + ": " + present.size() + " present, and " + lost + " lost that were acknowledged after the point");
        writes.keySet().retainAll(new HashSet<>(present));
        writes.replaceAll((id, write) -> new Write(0, 0));
    }
}
