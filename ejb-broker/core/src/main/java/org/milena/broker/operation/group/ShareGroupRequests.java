package org.milena.broker.operation.group;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.handler.queue.ShareRecordMessages;
import org.milena.broker.operation.config.ConfigRequests;
import org.milena.broker.operation.finish.FinishRequests;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.protocol.message.AlterShareRecordRequestData;
import org.milena.protocol.message.AlterShareRecordResponseData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.protocol.message.ShareRecordAction;

/** The operations that only share groups have. See {@link GroupOperations} for those that all groups have. */
public final class ShareGroupRequests implements ShareGroupOperations {

    private final RequestRouter addresses;
    private final CoordinatorClient coordinators;
    private final GroupRequests groups;
    private final GroupOffsets offsets;
    private final ShareStatistics statistics;
    private final FinishRequests finishes;

    public ShareGroupRequests(RequestRouter addresses, CoordinatorClient coordinators, GroupRequests groups, ShareStatistics statistics,
                              FinishRequests finishes) {
        this.addresses = addresses;
        this.coordinators = coordinators;
        this.groups = groups;
        this.offsets = new GroupOffsets(addresses, coordinators);
        this.statistics = statistics;
        this.finishes = finishes;
    }

    /** AlterShareGroupOffsets would reset an existing group, so the group is looked up first. */
    @Override
    public CompletionStage<Void> create(Caller caller, String group, List<NewOffset> startOffsets) {
        return Failures.wrap("Share group " + group + " can't be created", () -> {
            CompletableFuture<Void> absent = groups.describeAnyType(caller, group).thenAccept(existing -> {
                throw Errors.INVALID_REQUEST.exception("Group " + group + " already exists");
            });
            return FutureUtils.recover(absent, GroupIdNotFoundException.class, () ->
                    offsets.ensureInRange(caller, startOffsets).thenCompose(checked -> offsets.resetShareGroup(caller, group, startOffsets)));
        });
    }

    @Override
    public CompletionStage<List<Status>> status(Caller caller, List<String> names) {
        return Failures.wrap("The status of the share groups can't be read", () -> statistics.status(names, addresses.limits(caller)));
    }

    @Override
    public CompletionStage<QueueStatus> queueStatus(Caller caller, String group) {
        return Failures.wrap("The waiting records of group " + group + " can't be read", () -> !addresses.supportsQueueOptions()
                ? CompletableFuture.completedFuture(new QueueStatus(List.of()))
                : offsets.progress(caller, group).toCompletableFuture().thenCompose(partitions -> statistics.queueStatus(group, partitions)));
    }

    @Override
    public CompletionStage<Listing> unfinishedRecords(Caller caller, String group, PartitionName partition, long fromOffset, int maxRecords) {
        return Failures.wrap("The unfinished records of group " + group + " can't be listed", () -> sendToLeader(caller,
                ShareRecordMessages.listRequest(group, topicPartition(partition), fromOffset, maxRecords), ListShareRecordsResponseData.class,
                response -> Failures.check(response.errorCode(), response.errorMessage())).thenApply(ShareRecordMessages::listing));
    }

    @Override
    public CompletionStage<KeyWait> deliverNow(Caller caller, String group, PartitionName partition, long offset) {
        return Failures.wrap("The record can't be delivered now", () -> alter(caller,
                ShareRecordMessages.alterRequest(group, topicPartition(partition), offset, ShareRecordAction.DELIVER_NOW))
                .thenApply(ShareRecordMessages::keyWait));
    }

    @Override
    public CompletionStage<Void> moveToDeadLetters(Caller caller, String group, PartitionName partition, long offset) {
        return Failures.wrap("The record can't be moved to the dead-letter topic", () -> alter(caller,
                ShareRecordMessages.alterRequest(group, topicPartition(partition), offset, ShareRecordAction.MOVE_TO_DEAD_LETTERS))
                        .thenApply(moved -> null));
    }

    @Override
    public CompletionStage<Void> deleteRecord(Caller caller, String group, PartitionName partition, long offset) {
        return Failures.wrap("The record can't be deleted", () -> finishes.delete(caller, group, topicPartition(partition), offset));
    }

    @Override
    public CompletionStage<Void> moveRecord(Caller caller, String group, PartitionName partition, long offset, String target) {
        return Failures.wrap("The record can't be moved", () -> finishes.move(caller, group, topicPartition(partition), offset, target));
    }

    private static TopicPartition topicPartition(PartitionName partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    private CompletableFuture<AlterShareRecordResponseData> alter(Caller caller, AlterShareRecordRequestData request) {
        return sendToLeader(caller, request, AlterShareRecordResponseData.class,
                response -> Failures.check(response.errorCode(), response.errorMessage()));
    }

    /** The leader passes on the errors of the group's coordinator, so the request is retried while that moves. */
    private <R extends ApiMessage> CompletableFuture<R> sendToLeader(Caller caller, ApiMessage request, Class<R> responseType, Consumer<R> check) {
        return coordinators.call(any -> addresses.forQueueOptions().send(caller, request, responseType).thenApply(response -> {
            check.accept(response);
            return response;
        }));
    }

    @Override
    public CompletionStage<List<PendingAcknowledgement>> pendingAcknowledgements(Caller caller, long producerId) {
        return Failures.wrap("The pending acknowledgements can't be read", () -> statistics.pending(producerId, addresses.limits(caller)));
    }

    @Override
    public CompletionStage<Set<String>> deadLetterTopics(Caller caller) {
        return deadLetterTopicsByGroup(caller).thenApply(topics -> new TreeSet<>(topics.values()));
    }

    @Override
    public CompletionStage<Map<String, String>> deadLetterTopicsByGroup(Caller caller) {
        NameLimits limits = addresses.limits(caller);
        Map<String, String> topics = new TreeMap<>();
        addresses.image().groupConfigs().forEach((group, configs) -> {
            String topic = configs.getOrDefault(DEAD_LETTER_TOPIC, "").trim();
            if (!topic.isEmpty() && limits.groups().test(group) && limits.topics().test(topic)) {
                topics.put(group, topic);
            }
        });
        return CompletableFuture.completedStage(topics);
    }

    @Override
    public CompletionStage<List<Setting>> settings(Caller caller, String group) {
        return Failures.wrap("The configs of group " + group + " can't be read", () ->
                ConfigRequests.describe(addresses, caller, ConfigResource.Type.GROUP, group)
                        .thenApply(all -> all.stream().filter(config -> ShareKeys.isGroupKey(config.name())).toList()));
    }

    @Override
    public CompletionStage<Void> alterSettings(Caller caller, String group, Map<String, String> changes) {
        return Failures.wrap("The configs of group " + group + " can't be altered",
                () -> guarded(caller, group, changes, node -> ConfigRequests.alter(node, caller, ConfigResource.Type.GROUP, group, changes)));
    }

    @Override
    public CompletionStage<Void> validateSettings(Caller caller, String group, Map<String, String> changes) {
        return Failures.wrap("The configs of group " + group + " can't be altered",
                () -> guarded(caller, group, changes, node -> ConfigRequests.validate(node, caller, ConfigResource.Type.GROUP, group, changes)));
    }

    /** A dead-letter topic receives records of all the group's topics, so a user with topic limits could read forbidden records there. */
    private CompletableFuture<Void> guarded(Caller caller, String group, Map<String, String> changes,
                                            Function<RequestTarget, CompletableFuture<Void>> request) {
        if (changes.get(DEAD_LETTER_TOPIC) == null || addresses.limits(caller) == NameLimits.NONE) {
            return request.apply(addresses);
        }
        return coordinators.call(any -> request.apply(addresses.guardedForGroup(caller, group)));
    }
}
