package org.milena.broker.group.streams;

import static java.lang.System.Logger.Level.INFO;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.MemberEpochs;
import org.milena.broker.group.MemberTimers;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Metadata;
import org.milena.broker.group.record.Tasks;

/** Admits, identifies and removes the members of Streams groups, and runs their session and revocation timeouts. */
final class StreamsMembership {

    private static final System.Logger LOG = System.getLogger(StreamsMembership.class.getName());

    private final ShardContext context;
    private final MemberTimers timers;

    StreamsMembership(ShardContext context) {
        this.context = context;
        this.timers = new MemberTimers(context.timer(), "streams", this::expire);
    }

    /** Returns the member whose place the sender takes: itself, the stopped instance of a static member, or a blank one. */
    StreamsMember admit(StreamsGroup group, StreamsGroupHeartbeatRequestData request) {
        StreamsMember known = group.member(request.memberId());
        if (known != null && request.instanceId() != null && !request.instanceId().equals(known.metadata().instanceId())) {
            throw new InvalidRequestException("Member " + request.memberId() + " cannot change its instance id to " + request.instanceId()
                    + ". Join with a new member id.");
        }
        StreamsMember holder = request.instanceId() == null ? null : group.staticMember(request.instanceId());
        if (holder != null && holder != known) {
            if (holder.epoch() != StreamsMember.STATIC_LEAVE_EPOCH) {
                throw new UnreleasedInstanceIdException("Instance id " + request.instanceId() + " is in use by member " + holder.memberId() + ".");
            }
            return holder;
        }
        int maxSize = context.config().get().streams().maxSize();
        if (known == null && group.memberCount() >= maxSize) {
            throw new GroupMaxSizeReachedException("Streams group " + group.groupId() + " already has " + maxSize
                    + " members, the limit set by group.streams.max.size.");
        }
        return known == null ? StreamsMember.blank(request.memberId()) : known;
    }

    /** @param instanceId may be null */
    static StreamsMember identify(StreamsGroup group, String memberId, String instanceId) {
        StreamsMember holder = instanceId == null ? null : group.staticMember(instanceId);
        if (instanceId != null && holder == null) {
            throw new UnknownMemberIdException("Instance id " + instanceId + " is unknown in group " + group.groupId() + ".");
        }
        if (holder != null && !holder.memberId().equals(memberId)) {
            throw new FencedInstanceIdException("Instance id " + instanceId + " belongs to member " + holder.memberId() + ".");
        }
        return group.existingMember(memberId);
    }

    /** @param owned the tasks that the member runs; null if it has not reported them */
    static void checkEpoch(StreamsMember member, int epoch, Tasks owned) {
        Current current = member.current();
        BooleanSupplier runsOnlyItsTasks = () -> owned != null && owned.minus(current.assigned()).minus(current.revoking()).isEmpty();
        if (MemberEpochs.isFenced(epoch, current.memberEpoch(), current.previousMemberEpoch(), runsOnlyItsTasks)) {
            throw new FencedMemberEpochException("Member " + member.memberId() + " sent epoch " + epoch + ", but its epoch is "
                    + current.memberEpoch() + ". The member must give up its tasks and rejoin.");
        }
    }

    /** Removes members and starts a new group epoch. The next heartbeat of another member computes the assignment. */
    Result<Void> remove(StreamsGroup group, Collection<StreamsMember> members, String reason) {
        return remove(group, members, 1, reason);
    }

    Result<Void> remove(StreamsGroup group, Collection<StreamsMember> members, int epochStep, String reason) {
        List<String> memberIds = members.stream().map(StreamsMember::memberId).toList();
        List<GroupRecord> records = new ArrayList<>();
        memberIds.forEach(memberId -> records.addAll(StreamsRecords.memberTombstones(group.groupId(), memberId)));
        Metadata metadata = group.metadata();
        records.add(StreamsRecords.metadata(group.groupId(),
                new Metadata(metadata.epoch() + epochStep, metadata.metadataHash(), metadata.validatedTopologyEpoch())));
        return Result.<Void>of(null, records).whenReplayed(() -> memberIds.forEach(memberId -> {
            stopWatching(group.groupId(), memberId);
            LOG.log(INFO, "Member {0} is removed from Streams group {1}: {2}", memberId, group.groupId(), reason);
        }));
    }

    /** Starts the member's session timeout again. */
    void watchSession(String groupId, String memberId) {
        int timeoutMs = StreamsSettings.of(context, groupId).sessionTimeoutMs();
        timers.session(groupId, memberId, timeoutMs, () -> "it has sent no heartbeat for " + timeoutMs + " ms");
    }

    /** Starts or cancels the time in which the member must close the tasks that are being revoked. */
    void watchRevocation(String groupId, StreamsMember member) {
        int timeoutMs = member.metadata().rebalanceTimeoutMs();
        if (member.current().revoking().isEmpty()) {
            timers.cancelRevocation(groupId, member.memberId());
        } else {
            String reason = "it has not closed its revoked tasks within " + timeoutMs + " ms";
            timers.revocation(groupId, member.memberId(), timeoutMs, reason, () -> true);
        }
    }

    void stopWatching(String groupId, String memberId) {
        timers.cancelAll(groupId, memberId);
    }

    private Result<Void> expire(String groupId, String memberId, String reason) {
        return context.groups().get(groupId) instanceof StreamsGroup group && group.member(memberId) != null
                ? remove(group, List.of(group.member(memberId)), reason) : Result.of(null);
    }
}
