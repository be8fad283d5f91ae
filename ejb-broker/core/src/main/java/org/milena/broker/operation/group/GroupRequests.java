package org.milena.broker.operation.group;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ClusterGroups;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.StreamsTask;
import org.milena.broker.cluster.Member;
import org.milena.broker.group.Group;
import org.milena.broker.operation.lag.LagHistories;
import org.milena.broker.operation.overview.Overviews;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.ListPaging;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.operation.routing.ShareGroupMessages;

/**
 * Implements {@link GroupOperations}. This class itself sends ListGroups, ConsumerGroupDescribe, DescribeGroups, LeaveGroup, OffsetDelete and
 * DeleteGroups. It delegates the operations on offsets, lag and listeners to other classes.
 *
 * <p>A {@linkplain GroupListener listener} here is not a network listener, but an application's method that consumes records as part of a group. It
 * reports its status to the group's coordinator.
 */
public final class GroupRequests implements GroupOperations {

    /** The application server's own identity, for lookups that must not be limited to what the caller may see. */
    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);

    private final RequestRouter router;
    private final CoordinatorClient coordinators;
    private final Overviews overviews;
    private final GroupOffsets offsets;
    private final CommittedOffsetRequests committed;
    private final LagHistories histories;
    private final GroupTroubleFinder troubles;
    private final GroupListeners listeners;
    private final RetentionReport retention;

    public GroupRequests(RequestRouter router, CoordinatorClient coordinators, Overviews overviews, LagHistories histories,
                         GroupListeners listeners, RetentionReport retention) {
        this.router = router;
        this.coordinators = coordinators;
        this.overviews = overviews;
        this.offsets = new GroupOffsets(router, coordinators);
        this.committed = new CommittedOffsetRequests(coordinators);
        this.histories = histories;
        this.troubles = new GroupTroubleFinder(offsets, histories);
        this.listeners = listeners;
        this.retention = retention;
    }

    @Override
    public CompletionStage<Page<GroupOverview>> overview(Caller caller, GroupQuery query, NameLimits limits) {
        return clusterOverview(caller, query, limits).thenApply(ClusterGroups::page);
    }

    @Override
    public CompletionStage<ClusterGroups> clusterOverview(Caller caller, GroupQuery query, NameLimits limits) {
        return overviews.groups(query, router.limits(caller).and(limits));
    }

    @Override
    public CompletionStage<Troubles> troubles(Caller caller, NameLimits limits) {
        return Failures.wrap("The health of the groups can't be determined", () -> overviews.groups().thenCompose(groups ->
                troubles.find(groups, caller, router.limits(caller).and(limits))));
    }

    @Override
    public CompletionStage<RetentionStatus> retention(Caller caller, NameLimits limits) {
        return Failures.wrap("The records that groups hold cannot be read", () -> retention.ofCluster(router.limits(caller).and(limits)));
    }

    @Override
    public CompletionStage<Page<Group>> list(Caller caller, ListQuery query) {
        return Failures.wrap("Groups can't be listed", () -> coordinators.callAllBrokers(broker -> listGroups(broker, caller))
                .thenApply(lists -> ListPaging.page(lists.stream().flatMap(List::stream), Group::name, query)));
    }

    private static CompletableFuture<List<Group>> listGroups(RequestTarget broker, Caller caller) {
        return broker.send(caller, new ListGroupsRequestData(), ListGroupsResponseData.class).thenApply(response -> {
            Failures.check(response.errorCode(), null);
            return response.groups().stream().map(group -> new Group(group.groupId(), group.groupType(), group.groupState())).toList();
        });
    }

    @Override
    public CompletionStage<GroupDescription> describe(Caller caller, String group) {
        return Failures.wrap("Group " + group + " can't be described", () -> describeAnyType(caller, group));
    }

    /**
     * Describes a group whose type is not known. Tries ConsumerGroupDescribe first. If that returns GROUP_ID_NOT_FOUND, a group of another type may
     * still exist, so the group is then described as a share group, a classic group or a Streams group.
     */
    CompletableFuture<GroupDescription> describeAnyType(Caller caller, String group) {
        return coordinators.call(coordinator -> FutureUtils.recover(describeConsumer(coordinator, caller, group), GroupIdNotFoundException.class,
                () -> offsets.isShareGroup(group).thenCompose(isShare -> isShare ? ShareGroupMessages.describe(coordinator, caller, group)
                        : describeClassicOrStreams(coordinator, caller, group))));
    }

    private CompletableFuture<GroupDescription> describeClassicOrStreams(RequestTarget coordinator, Caller caller, String group) {
        CompletableFuture<GroupDescription> classic = describeClassic(coordinator, caller, group);
        return !router.mayHaveStreamsGroups() ? classic : FutureUtils.recover(classic, GroupIdNotFoundException.class,
                () -> DescribedStreamsGroup.fetch(coordinator, caller, group, router.image()).thenApply(DescribedStreamsGroup::description));
    }

    @Override
    public CompletionStage<List<StreamsTask>> tasks(Caller caller, String group) {
        return Failures.wrap("The tasks of group " + group + " cannot be read", () -> !router.mayHaveStreamsGroups()
                ? CompletableFuture.failedFuture(new GroupIdNotFoundException("Streams group " + group + " not found."))
                : coordinators.call(coordinator -> DescribedStreamsGroup.fetch(coordinator, caller, group, router.image()))
                        .thenApply(DescribedStreamsGroup::tasks));
    }

    private static CompletableFuture<GroupDescription> describeConsumer(RequestTarget coordinator, Caller caller, String group) {
        ConsumerGroupDescribeRequestData request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group));
        return coordinator.send(caller, request, ConsumerGroupDescribeResponseData.class).thenApply(response -> {
            ConsumerGroupDescribeResponseData.DescribedGroup described = response.groups().get(0);
            Failures.check(described.errorCode(), described.errorMessage());
            return new GroupDescription(group, "consumer", described.groupState(), described.assignorName(), described.members().stream()
                    .map(member -> new Member(member.memberId(), member.instanceId(), member.clientId(), member.clientHost(),
                            assignedPartitions(member.assignment()))).toList());
        });
    }

    private static List<String> assignedPartitions(ConsumerGroupDescribeResponseData.Assignment assignment) {
        return assignment.topicPartitions().stream().sorted(Comparator.comparing(topic -> topic.topicName()))
                .flatMap(topic -> topic.partitions().stream().sorted().map(partition -> topic.topicName() + "-" + partition)).toList();
    }

    private static CompletableFuture<GroupDescription> describeClassic(RequestTarget coordinator, Caller caller, String group) {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of(group));
        return coordinator.send(caller, request, DescribeGroupsResponseData.class).thenApply(response -> {
            DescribeGroupsResponseData.DescribedGroup described = response.groups().get(0);
            Failures.check(described.errorCode(), described.errorMessage());
            boolean isConsumerProtocol = described.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE);
            return new GroupDescription(group, "classic", described.groupState(), described.protocolData(), described.members().stream()
                    .map(member -> new Member(member.memberId(), member.groupInstanceId(), member.clientId(), member.clientHost(),
                            isConsumerProtocol ? assignedPartitions(member.memberAssignment()) : List.of())).toList());
        });
    }

    /** The assignment is empty while the group is rebalancing. */
    private static List<String> assignedPartitions(byte[] assignment) {
        if (assignment.length == 0) {
            return List.of();
        }
        ByteBuffer bytes = ByteBuffer.wrap(assignment);
        short version = (short) Math.min(ConsumerProtocol.deserializeVersion(bytes), ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION);
        return new ConsumerProtocolAssignment(new ByteBufferAccessor(bytes), version).assignedPartitions().stream()
                .sorted(Comparator.comparing(topic -> topic.topic()))
                .flatMap(topic -> topic.partitions().stream().sorted().map(partition -> topic.topic() + "-" + partition)).toList();
    }

    @Override
    public CompletionStage<List<Progress>> progress(Caller caller, String group) {
        return offsets.progress(caller, group);
    }

    @Override
    public CompletionStage<List<Progress>> progressOfAllPartitions(Caller caller, String group) {
        return describe(caller, group).thenCompose(description -> offsets.progress(caller, group, withOffset ->
                description.members().isEmpty() ? partitionsOfTheSameTopics(withOffset) : assignedPartitions(caller, description)));
    }

    private Set<TopicPartition> assignedPartitions(Caller caller, GroupDescription group) {
        return group.members().stream().flatMap(member -> member.assigned().stream()).map(GroupRequests::partitionOf)
                .filter(partition -> router.limits(caller).topics().test(partition.topic()) && router.image().topic(partition.topic()) != null)
                .collect(Collectors.toSet());
    }

    private Set<TopicPartition> partitionsOfTheSameTopics(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).distinct().map(router.image()::topic).filter(Objects::nonNull)
                .flatMap(topic -> topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.index())))
                .collect(Collectors.toSet());
    }

    /** @param name as in {@link Member#assigned} */
    private static TopicPartition partitionOf(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    @Override
    public CompletionStage<List<LagHistory>> lagHistories(Caller caller, List<String> groups) {
        return Failures.wrap("Cannot read the lag history", () -> histories.of(groups, router.limits(caller)));
    }

    @Override
    public CompletionStage<List<GroupListener>> listeners(Caller caller, String group) {
        return Failures.wrap("The listeners of group " + group + " can't be read", () -> listeners.of(caller, group, () -> topicsUsedBy(group)));
    }

    /**
     * Returns the topics that are assigned to a member or have a committed offset. The lookup uses the application server's own identity, so that it
     * also finds topics that the caller may not see.
     */
    private CompletableFuture<Set<String>> topicsUsedBy(String group) {
        CompletableFuture<Set<String>> topics = describeAnyType(SERVER, group)
                .thenCombine(offsets.positions(SERVER, group), (description, positions) -> {
            Stream<String> assigned = description.members().stream().flatMap(member -> member.assigned().stream())
                    .map(partition -> partitionOf(partition).topic());
            return Stream.concat(assigned, positions.keySet().stream().map(TopicPartition::topic)).collect(Collectors.toSet());
        });
        return FutureUtils.recover(topics, GroupIdNotFoundException.class, () -> CompletableFuture.completedFuture(Set.of()));
    }

    @Override
    public CompletionStage<List<PlannedOffset>> planOffsets(Caller caller, String group, List<PartitionName> partitions, OffsetTarget target) {
        return offsets.previewReset(caller, group, partitions, target);
    }

    @Override
    public CompletionStage<Integer> setOffsets(Caller caller, String group, List<NewOffset> newOffsets, Members members) {
        return offsets.resetOffsets(caller, group, newOffsets, members);
    }

    @Override
    public CompletionStage<List<CommittedOffset>> committedOffsets(Caller caller, String group) {
        return committed.fetch(caller, group);
    }

    @Override
    public CompletionStage<Void> commitOffsets(Caller caller, String group, List<CommittedOffset> offsets) {
        return committed.commit(caller, group, offsets);
    }

    @Override
    public CompletionStage<Void> forgetOffsets(Caller caller, String group, String topic) {
        return Failures.wrap("The offsets of group " + group + " in topic " + topic + " can't be deleted", () -> {
            OffsetDeleteRequestTopic topicRequest = new OffsetDeleteRequestTopic().setName(topic)
                    .setPartitions(router.topic(topic).partitions().stream()
                            .map(partition -> new OffsetDeleteRequestPartition().setPartitionIndex(partition.index())).toList());
            OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
            request.topics().add(topicRequest);
            return offsets.isShareGroup(group).thenCompose(isShare -> coordinators.call(coordinator -> isShare
                    ? ShareGroupMessages.deleteOffsets(coordinator, caller, group, topic)
                    : coordinator.send(caller, request, OffsetDeleteResponseData.class).thenAccept(response -> {
                        Failures.check(response.errorCode(), null);
                        response.topics().forEach(each -> each.partitions().forEach(partition -> Failures.check(partition.errorCode(), null)));
                    })));
        });
    }

    /** Sends LeaveGroup on the member's behalf, as Kafka's admin client does. */
    @Override
    public CompletionStage<Void> removeMember(Caller caller, String group, String member) {
        return Failures.wrap("Member " + member + " of group " + group + " can't be removed", () -> {
            LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group)
                    .setMembers(List.of(new MemberIdentity().setMemberId(member).setReason("removed by " + caller.name())));
            return coordinators.call(coordinator -> coordinator.send(caller, request, LeaveGroupResponseData.class)
                    .thenAccept(response -> {
                        Failures.check(response.errorCode(), null);
                        response.members().forEach(each -> Failures.check(each.errorCode(), null));
                    }));
        });
    }

    @Override
    public CompletionStage<Void> delete(Caller caller, String group) {
        return Failures.wrap("Group " + group + " can't be deleted", () -> coordinators.call(coordinator ->
                coordinator.send(caller, new DeleteGroupsRequestData().setGroupsNames(List.of(group)), DeleteGroupsResponseData.class)
                        .thenAccept(response -> response.results().forEach(result -> Failures.check(result.errorCode(), null)))));
    }
}
