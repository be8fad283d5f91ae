package org.milena.broker.group.share;

import static java.lang.System.Logger.Level.INFO;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.GroupConfig;
import org.milena.broker.group.MemberEpochs;
import org.milena.broker.group.MemberTimers;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.TopicsHash;
import org.milena.broker.group.record.ShareGroupValue;
import org.milena.broker.metadata.MetadataImage;
import org.milena.protocol.jms.SubscriptionId;

/**
 * Serves ShareGroupHeartbeat and removes members whose session has expired.
 *
 * <p>A join, a leave, a new subscription, or a change of the subscribed topics or of {@value GroupConfig.Share#ALL_PARTITIONS} raises the group
 * epoch. The first heartbeat that finds the target assignment behind that epoch computes a new one. Members may share partitions, so each takes over
 * its target at once, without revocation.
 */
final class ShareHeartbeats {

    private static final System.Logger LOG = System.getLogger(ShareHeartbeats.class.getName());
    private static final int JOIN_EPOCH = 0;
    private static final int LEAVE_EPOCH = -1;

    private final ShardContext context;
    private final ShareOffsets offsets;
    private final MemberTimers timers;

    ShareHeartbeats(ShardContext context, ShareOffsets offsets) {
        this.context = context;
        this.offsets = offsets;
        this.timers = new MemberTimers(context.timer(), "share", this::expire);
    }

    Result<ShareGroupHeartbeatResponseData> handle(RequestInfo info, ShareGroupHeartbeatRequestData request) {
        validate(request);
        if (request.memberEpoch() == JOIN_EPOCH) {
            return join(info, request);
        }
        if (request.memberEpoch() != LEAVE_EPOCH && context.groups().get(request.groupId()) == null) {
            // GROUP_ID_NOT_FOUND would be fatal for the client. With this error it joins again.
            throw new UnknownMemberIdException("Share group " + request.groupId() + " not found.");
        }
        ShareGroup group = ShareGroups.existing(context, request.groupId());
        ShareMember member = group.member(request.memberId());
        if (member == null) {
            throw new UnknownMemberIdException("Member " + request.memberId() + " is not a member of group " + group.groupId() + ".");
        }
        if (request.memberEpoch() == LEAVE_EPOCH) {
            return remove(group, member.memberId(), "it has left")
                    .answering(new ShareGroupHeartbeatResponseData().setMemberId(member.memberId()).setMemberEpoch(LEAVE_EPOCH));
        }
        checkEpoch(member, request.memberEpoch());
        return update(info, request, group, member);
    }

    private static void validate(ShareGroupHeartbeatRequestData request) {
        check(!request.groupId().isBlank(), "GroupId can't be empty.");
        check(!request.memberId().isBlank(), "MemberId can't be empty.");
        check(request.rackId() == null || !request.rackId().isBlank(), "RackId can't be empty.");
        check(request.memberEpoch() >= LEAVE_EPOCH, "MemberEpoch is invalid.");
        check(request.memberEpoch() != JOIN_EPOCH || request.subscribedTopicNames() != null && !request.subscribedTopicNames().isEmpty(),
                "SubscribedTopicNames must be set in first request.");
    }

    private static void check(boolean valid, String message) {
        if (!valid) {
            throw new InvalidRequestException(message);
        }
    }

    /** Members share their partitions, so a member that has missed a response owns nothing that another one waits for. */
    private static void checkEpoch(ShareMember member, int epoch) {
        if (MemberEpochs.isFenced(epoch, member.current().memberEpoch(), member.current().previousMemberEpoch(), () -> true)) {
            throw new FencedMemberEpochException("Member " + member.memberId() + " sent epoch " + epoch + ", but its epoch is "
                    + member.current().memberEpoch() + ". The member must rejoin.");
        }
    }

    private Result<ShareGroupHeartbeatResponseData> join(RequestInfo info, ShareGroupHeartbeatRequestData request) {
        if (context.groups().get(request.groupId()) == null && SubscriptionId.ofGroup(request.groupId()) != null) {
            throw new GroupIdNotFoundException("Share group " + request.groupId() + " belongs to a JMS subscription that does not exist. Only a JMS "
                    + "client can create it.");
        }
        ShareGroup group = ShareGroups.existingOrNew(context, request.groupId());
        ShareMember member = group.member(request.memberId());
        int maxSize = context.config().get().share().maxSize();
        if (member == null && group.memberCount() >= maxSize) {
            throw new GroupMaxSizeReachedException("Share group " + group.groupId() + " already has " + maxSize
                    + " members, the limit set by group.share.max.size.");
        }
        return update(info, request, group, member == null ? ShareMember.blank(request.memberId()) : member);
    }

    private Result<ShareGroupHeartbeatResponseData> update(RequestInfo info, ShareGroupHeartbeatRequestData request, ShareGroup group,
                                                           ShareMember before) {
        String memberId = before.memberId();
        ShareMember member = before.with(metadata(info, request, before.metadata()));
        boolean resubscribed = !member.topics().equals(before.topics());
        if (resubscribed) {
            refuseDeadLetterTopic(group.groupId(), member.topics());
        }
        MetadataImage image = context.metadata().get();
        Collection<String> topics = resubscribed ? subscribedTopics(membersWith(group, member)) : group.subscribedTopics();
        // The hash is stored, so the next coordinator also notices that the config has changed.
        long hash = assignsAll(image, group) ? ~TopicsHash.of(image, topics) : TopicsHash.of(image, topics);
        int epoch = resubscribed || hash != group.metadataHash() ? group.epoch() + 1 : group.epoch();

        // The records may be appended in parts. In this order, a coordinator that loads only some of them computes the assignment again.
        List<CoordinatorRecord> records = new ArrayList<>();
        if (epoch != group.epoch()) {
            records.addAll(offsets.startAddedPartitions(group, topics, image));
            records.add(group.record(new ShareGroupValue.Metadata(epoch, hash)));
        }
        if (!member.metadata().equals(before.metadata())) {
            records.add(group.record(memberId, member.metadata()));
        }
        ShareGroupValue.Target target = epoch == group.assignmentEpoch() ? member.target() : assign(group, member, epoch, image, records);
        if (epoch != before.current().memberEpoch()) {
            records.add(group.record(memberId, new ShareGroupValue.Current(epoch, before.current().memberEpoch(), target.partitions())));
        }

        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData().setMemberId(memberId).setMemberEpoch(epoch)
                .setHeartbeatIntervalMs(heartbeatIntervalMs(group.groupId()));
        boolean missedResponse = request.memberEpoch() != before.current().memberEpoch();
        if (request.subscribedTopicNames() != null || missedResponse || !target.partitions().equals(before.current().partitions())) {
            response.setAssignment(new Assignment().setTopicPartitions(target.partitions().stream()
                    .map(topic -> new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions())).toList()));
        }
        boolean isNew = group.member(memberId) == null;
        return Result.of(response, records).inParts().whenReplayed(() -> {
            watchSession(group.groupId(), memberId);
            if (isNew) {
                LOG.log(INFO, "Member {0} has joined share group {1} from {2}", memberId, group.groupId(), info.clientHost());
            }
        });
    }

    /** A field that the request omits keeps its value. */
    private static ShareGroupValue.Member metadata(RequestInfo info, ShareGroupHeartbeatRequestData request, ShareGroupValue.Member old) {
        return new ShareGroupValue.Member(request.rackId() == null ? old.rackId() : request.rackId(), info.clientId(), info.clientHost(),
                request.subscribedTopicNames() == null ? old.subscribedTopicNames() : List.copyOf(new TreeSet<>(request.subscribedTopicNames())));
    }

    private void refuseDeadLetterTopic(String groupId, List<String> topics) {
        String deadLetterTopic = configs(groupId).getOrDefault(GroupConfig.Share.DEAD_LETTER_TOPIC, "").trim();
        check(deadLetterTopic.isEmpty() || !topics.contains(deadLetterTopic), "Share group " + groupId + " cannot subscribe to its own dead-letter "
                + "topic " + deadLetterTopic + ". Use another group, or change " + GroupConfig.Share.DEAD_LETTER_TOPIC + ".");
    }

    /** Adds the records of a new target assignment, and returns the target of the member that sent the heartbeat. */
    private static ShareGroupValue.Target assign(ShareGroup group, ShareMember sender, int epoch, MetadataImage image,
                                                 List<CoordinatorRecord> records) {
        Collection<ShareMember> members = membersWith(group, sender);
        Map<String, ShareGroupValue.Target> targets = assignsAll(image, group) ? SimpleAssignor.assignAll(members, image)
                : SimpleAssignor.assign(members, image);
        for (ShareMember member : members) {
            if (!targets.get(member.memberId()).equals(member.target())) {
                records.add(group.record(member.memberId(), targets.get(member.memberId())));
            }
        }
        records.add(group.record(new ShareGroupValue.TargetEpoch(epoch)));
        return targets.get(sender.memberId());
    }

    private static boolean assignsAll(MetadataImage image, ShareGroup group) {
        Map<String, String> configs = image.groupConfigs().getOrDefault(group.groupId(), Map.of());
        return Boolean.parseBoolean(configs.getOrDefault(GroupConfig.Share.ALL_PARTITIONS, "false").trim());
    }

    private static Collection<ShareMember> membersWith(ShareGroup group, ShareMember updated) {
        SortedMap<String, ShareMember> members = new TreeMap<>();
        group.members().forEach(member -> members.put(member.memberId(), member));
        members.put(updated.memberId(), updated);
        return members.values();
    }

    private static SortedSet<String> subscribedTopics(Collection<ShareMember> members) {
        SortedSet<String> topics = new TreeSet<>();
        members.forEach(member -> topics.addAll(member.topics()));
        return topics;
    }

    /** Starts the member's session timeout again. */
    void watchSession(String groupId, String memberId) {
        int timeoutMs = sessionTimeoutMs(groupId);
        timers.session(groupId, memberId, timeoutMs, () -> "it has sent no heartbeat for " + timeoutMs + " ms");
    }

    private Result<Void> expire(String groupId, String memberId, String reason) {
        return context.groups().get(groupId) instanceof ShareGroup group && group.member(memberId) != null
                ? remove(group, memberId, reason) : Result.of(null);
    }

    Result<Void> evict(ShareGroup group, Predicate<String> selected, String reason) {
        List<String> members = group.members().stream().map(ShareMember::memberId).filter(selected).toList();
        return Result.<Void>of(null, members.stream().flatMap(member -> group.removal(member).stream()).toList()).whenReplayed(() -> {
            members.forEach(member -> timers.cancelAll(group.groupId(), member));
            LOG.log(INFO, "Members {0} are removed from share group {1}: {2}", members, group.groupId(), reason);
        });
    }

    private Result<Void> remove(ShareGroup group, String memberId, String reason) {
        return Result.<Void>of(null, group.removal(memberId)).whenReplayed(() -> {
            timers.cancelAll(group.groupId(), memberId);
            LOG.log(INFO, "Member {0} is removed from share group {1}: {2}", memberId, group.groupId(), reason);
        });
    }

    private int sessionTimeoutMs(String groupId) {
        return config(groupId, GroupConfig.Share.SESSION_TIMEOUT_MS, context.config().get().share().sessionTimeoutMs());
    }

    private int heartbeatIntervalMs(String groupId) {
        return config(groupId, GroupConfig.Share.HEARTBEAT_INTERVAL_MS, context.config().get().share().heartbeatIntervalMs());
    }

    private int config(String groupId, String key, int brokerDefault) {
        String value = configs(groupId).get(key);
        return value == null ? brokerDefault : Integer.parseInt(value.trim());
    }

    private Map<String, String> configs(String groupId) {
        return context.metadata().get().groupConfigs().getOrDefault(groupId, Map.of());
    }
}
