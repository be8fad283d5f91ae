package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.BrokerOperations.Member;
import org.milena.broker.api.operation.BrokerOperations.MemberState;

/**
 * A registered broker (a "member" of the cluster, not of a consumer group), whether online or not.
 *
 * @param leaders   the number of partitions that the broker leads
 * @param replicas  the number of replicas that are assigned to the broker
 * @param outOfSync the number of those replicas that are not in the ISR
 * @param cache     absent if the broker has not reported its cache statistics
 */
public record MemberView(int id, MemberState state, int leaders, int replicas, int outOfSync, Optional<SegmentCacheView> cache) {

    /**
     * The statistics of the broker's cache of log segment data. The counters start at zero when the broker starts.
     *
     * @param bytes        the current size of the cache
     * @param limitBytes   the capacity; 0 if the cache is disabled
     * @param hitBytes     the bytes served from the cache
     * @param missedBytes  the bytes that were not in the cache and were read from a file or from remote storage
     * @param adoptedBytes the bytes received from the caches of other brokers
     */
    public record SegmentCacheView(long bytes, long limitBytes, long hitBytes, long missedBytes, long adoptedBytes) {

        static SegmentCacheView of(CacheUse use) {
            return new SegmentCacheView(use.bytes(), use.limitBytes(), use.hitBytes(), use.missedBytes(), use.adoptedBytes());
        }
    }

    public static List<MemberView> of(List<Member> members) {
        return members.stream().map(member -> new MemberView(member.id(), member.state(), member.leaders(),
                member.replicas(), member.outOfSync(), Optional.ofNullable(member.cache()).map(SegmentCacheView::of))).toList();
    }
}
