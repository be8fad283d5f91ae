package org.milena.broker.group.share;

import java.util.List;
import org.milena.broker.group.record.ShareGroupValue.Current;
import org.milena.broker.group.record.ShareGroupValue.Member;
import org.milena.broker.group.record.ShareGroupValue.Target;

/** A member of a share group: the values of its three records. */
record ShareMember(String memberId, Member metadata, Target target, Current current) {

    /** A member before its first record. After compaction, its records may be loaded in any order. */
    static ShareMember blank(String memberId) {
        return new ShareMember(memberId, new Member(null, "", "", List.of()), new Target(List.of()), new Current(0, 0, List.of()));
    }

    ShareMember with(Member next) {
        return new ShareMember(memberId, next, target, current);
    }

    ShareMember with(Target next) {
        return new ShareMember(memberId, metadata, next, current);
    }

    ShareMember with(Current next) {
        return new ShareMember(memberId, metadata, target, next);
    }

    List<String> topics() {
        return metadata.subscribedTopicNames();
    }
}
