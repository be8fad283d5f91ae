package org.milena.broker.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.Monitoring.RequestTimes;

/** The request latencies of the last few minutes, by API. Recording takes no lock, and allocates nothing after an API's first request. */
public final class RecentRequestTimes {

    /** The latency of these requests includes waiting for other members of the group. */
    private static final Set<ApiKeys> WAITING_APIS = EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP);

    private final AtomicReferenceArray<LatencyWindow> apis = new AtomicReferenceArray<>(ApiKeys.values().length);

    /** Called on event loops. */
    public void record(ApiKeys key, long nanos) {
        LatencyWindow times = apis.get(key.ordinal());
        if (times == null) {
            apis.compareAndSet(key.ordinal(), null, new LatencyWindow());
            times = apis.get(key.ordinal());
        }
        times.record(nanos);
    }

    /** Advances the window. Must be called once a minute. */
    public void nextMinute() {
        for (int i = 0; i < apis.length(); i++) {
            LatencyWindow times = apis.get(i);
            if (times != null) {
                times.nextMinute();
            }
        }
    }

    /** Returns the APIs by descending 99th percentile, with those that wait for other group members last. */
    public List<RequestTimes> list() {
        List<RequestTimes> all = new ArrayList<>();
        for (ApiKeys key : ApiKeys.values()) {
            LatencyWindow times = apis.get(key.ordinal());
            LatencyWindow.Summary summary = times == null ? LatencyWindow.Summary.NONE : times.summary();
            if (summary.count() > 0) {
                all.add(new RequestTimes(key.name, summary.count(), summary.medianMs(), summary.p99Ms(), summary.maxMs(),
                        WAITING_APIS.contains(key)));
            }
        }
        all.sort(Comparator.comparing(RequestTimes::waits).thenComparing(Comparator.comparingDouble(RequestTimes::p99Ms).reversed())
                .thenComparing(RequestTimes::request));
        return all;
    }
}
