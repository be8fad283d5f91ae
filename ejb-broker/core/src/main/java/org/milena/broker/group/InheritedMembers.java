package org.milena.broker.group;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.milena.broker.coordinator.Inheritance;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupRecord;

/**
 * Finds, while a shard loads, the groups with members from before the cluster's restore. Such a member may still run, with positions beyond the
 * recovery point. The removal overwrites its records, so a later load finds only what an interrupted removal has left.
 */
final class InheritedMembers {

    /** A member that survives has an epoch from after the point. It rejoins under its old id, and must not get that epoch again. */
    static final int EPOCH_GAP = 100_000;

    private final Inheritance inheritance;
    private final Set<GroupKey> keys = new HashSet<>();
    private boolean isBatchInherited;

    InheritedMembers(Inheritance inheritance) {
        this.inheritance = inheritance;
    }

    void beginBatch(int leaderEpoch) {
        isBatchInherited = inheritance.includes(leaderEpoch);
    }

    void loaded(GroupRecord record) {
        if (isBatchInherited && record.value() != null && holdsMembers(record.key())) {
            keys.add(record.key());
        } else if (!keys.isEmpty()) {
            keys.remove(record.key());
        }
    }

    private static boolean holdsMembers(GroupKey key) {
        return key instanceof GroupKey.GroupMetadata || key instanceof GroupKey.ConsumerGroupMemberMetadata
                || key instanceof GroupKey.ShareGroupMember || key instanceof GroupKey.StreamsGroupMember;
    }

    /** Returns the ids once. A classic group among them may be empty. */
    List<String> takeGroupIds() {
        List<String> groupIds = keys.stream().map(GroupKey::groupId).distinct().sorted().toList();
        keys.clear();
        return groupIds;
    }
}
