package org.milena.broker.group.streams;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.ClassicProtocol;
import org.milena.broker.group.Group;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.RecordType;
import org.milena.broker.group.record.StreamsGroupValue.TargetEpoch;

/**
 * The Streams groups of one shard. Each method runs on the shard's executor and refuses a request by throwing an ApiException. Their committed
 * offsets are stored like those of consumer groups.
 */
public final class StreamsGroups {

    private final ShardContext context;
    private final StreamsMembership membership;
    private final StreamsHeartbeats heartbeats;

    public StreamsGroups(ShardContext context, ClassicProtocol classic) {
        this.context = context;
        this.membership = new StreamsMembership(context);
        this.heartbeats = new StreamsHeartbeats(context, membership, classic);
    }

    /** @throws GroupIdNotFoundException if no Streams group has this id */
    static StreamsGroup existing(ShardContext context, String groupId) {
        Group group = context.groups().get(groupId);
        if (group instanceof StreamsGroup streamsGroup) {
            return streamsGroup;
        }
        throw new GroupIdNotFoundException("Group " + groupId + (group == null ? " not found." : " is not a streams group."));
    }

    /**
     * A value replaces a group of another type, such as the one that earlier offsets have created. A tombstone never creates a group.
     *
     * @param writtenMs when the record was written, on the monotonic clock
     */
    public void replay(GroupRecord record, long writtenMs) {
        String groupId = record.key().groupId();
        if (record.value() != null && !(context.groups().get(groupId) instanceof StreamsGroup)) {
            context.groups().put(new StreamsGroup(groupId));
        }
        if (context.groups().get(groupId) instanceof StreamsGroup group) {
            group.replay(record.key(), record.value());
            if (record.key().type() == RecordType.STREAMS_GROUP_METADATA) {
                group.changedAt(writtenMs);
                if (record.value() == null) {
                    context.groups().remove(group);
                }
            }
        }
    }

    /** Gives every member a whole session to find the new coordinator. */
    public void loaded() {
        for (Group group : context.groups().all()) {
            if (group instanceof StreamsGroup streamsGroup) {
                for (StreamsMember member : streamsGroup.members()) {
                    membership.watchSession(group.groupId(), member.memberId());
                    membership.watchRevocation(group.groupId(), member);
                }
            }
        }
    }

    public Result<HeartbeatOutcome> heartbeat(RequestInfo info, StreamsGroupHeartbeatRequestData request) {
        return heartbeats.handle(Heartbeat.of(info, request));
    }

    public DescribedGroup describe(String groupId) {
        return StreamsDescription.of(existing(context, groupId), StreamsSettings.of(context, groupId).standbyReplicas(), context.metadata().get());
    }

    /** Serves the LeaveGroup by which an operator removes members. A static member may be named by its instance id alone. */
    public Result<LeaveGroupResponseData> leave(LeaveGroupRequestData request) {
        StreamsGroup group = existing(context, request.groupId());
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        SortedMap<String, StreamsMember> leaving = new TreeMap<>();
        for (MemberIdentity identity : request.members()) {
            MemberResponse result = new MemberResponse().setMemberId(identity.memberId()).setGroupInstanceId(identity.groupInstanceId());
            StreamsMember byInstance = identity.memberId().isEmpty() ? group.staticMember(identity.groupInstanceId()) : null;
            try {
                StreamsMember member = byInstance != null ? byInstance
                        : StreamsMembership.identify(group, identity.memberId(), identity.groupInstanceId());
                leaving.put(member.memberId(), member);
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code());
            }
            response.members().add(result);
        }
        return leaving.isEmpty() ? Result.of(response)
                : membership.remove(group, leaving.values(), "an operator has removed it").answering(response);
    }

    /**
     * Removes all members for a reset or a restore. They rejoin under their old ids, so the assignment gets an epoch that none of them has had.
     * Otherwise a commit from before could pass for a new one.
     */
    public Result<Void> removeAll(String groupId, int epochStep, String reason) {
        StreamsGroup group = existing(context, groupId);
        return membership.remove(group, group.members(), epochStep, reason)
                .with(List.of(StreamsRecords.targetEpoch(groupId, new TargetEpoch(group.metadata().epoch() + epochStep))));
    }
}
