package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.BrokerOperations.Member;
import org.milena.broker.api.operation.BrokerOperations.MemberState;

/** A registered broker, whether online or not. The fields are described in {@link Member}. */
public record MemberView(int id, MemberState state, int leaders, int replicas, int outOfSync, Optional<SegmentCacheView> cache) {

    /** The statistics of the broker's cache of log segment data. The fields are described in {@link CacheUse}. */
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
