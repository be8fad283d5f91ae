package org.milena.broker.access;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.handler.group.ListenerReports;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.queue.ShareRecordMessages;
import org.milena.broker.handler.transaction.BranchMessages;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.broker.handler.transaction.PendingCommitRequests;
import org.milena.broker.handler.transaction.SplitRequests;
import org.milena.broker.operation.finish.FinishMessages;
import org.milena.broker.operation.tiered.DisplacedMessages;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.OperatorAction;
import org.milena.protocol.message.ShareRecordAction;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.WatchShareRecordsRequestData;
import org.milena.protocol.message.WatchShareRecordsRequestData.AddedWatch;

/** The requests of {@link RoleMatrixTest}, by the name of their row. Only resources named "own" are within the prefixes of the limited users. */
final class MatrixRequests {

    private static final String OWN = "own";
    private static final String OTHER = "other";

    private final Map<String, ApiMessage> requests = new LinkedHashMap<>();

    MatrixRequests() {
        topics();
        groups();
        transactions();
        configs();
    }

    /** A row that has only the name of an API stands for its request with default values. */
    ApiMessage get(String row) {
        if (requests.containsKey(row)) {
            return requests.get(row);
        }
        for (ApiKeys api : ApiKeys.values()) {
            if (api.name.equals(row)) {
                return api.messageType.newRequest();
            }
        }
        for (PrivateApiKey api : PrivateApiKey.values()) {
            if (api.apiName().equals(row)) {
                return api.newRequest();
            }
        }
        throw new IllegalArgumentException("No request for the row " + row);
    }

    List<String> rows() {
        return List.copyOf(requests.keySet());
    }

    private void add(String variant, ApiMessage request) {
        String api = PrivateApiKey.of(request) != null ? PrivateApiKey.of(request).apiName() : ApiKeys.forId(request.apiKey()).name;
        requests.put(api + ":" + variant, request);
    }

    private void addBoth(String resource, Function<String, ApiMessage> request) {
        add(OWN + "-" + resource, request.apply(OWN));
        add(OTHER + "-" + resource, request.apply(OTHER));
    }

    private void topics() {
        addBoth("topic", name -> metadata(name).setAllowAutoTopicCreation(false));
        addBoth("topic-auto-create", name -> metadata(name).setAllowAutoTopicCreation(true));
        add("all", new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false));
        addBoth("topic", name -> new DescribeTopicPartitionsRequestData()
                .setTopics(List.of(new DescribeTopicPartitionsRequestData.TopicRequest().setName(name))));
        addBoth("topic", name -> new ListOffsetsRequestData().setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic().setName(name))));
        addBoth("topic", name -> {
            DescribeProducersRequestData request = new DescribeProducersRequestData();
            request.topics().add(new DescribeProducersRequestData.TopicRequest().setName(name));
            return request;
        });
        addBoth("topic", name -> BacklogMessages.request(List.of(new BacklogMessages.Position(new TopicPartition(name, 0), 0))));
        addBoth("topic", name -> DisplacedMessages.listRequest(name, List.of(0)));
        addBoth("topic", name -> DisplacedMessages.exportRequest(new TopicPartition(name, 0), 1, 0));
        addBoth("topic", name -> DisplacedMessages.discardRequest(new TopicPartition(name, 0), 1));
        addBoth("topic", name -> new FetchRequestData().setTopics(List.of(new FetchRequestData.FetchTopic().setTopic(name))));
        addBoth("topic", name -> {
            ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
            request.topicData().add(new ProduceRequestData.TopicProduceData().setName(name));
            return request;
        });
        addBoth("topic", name -> {
            CreateTopicsRequestData request = new CreateTopicsRequestData();
            request.topics().add(new CreateTopicsRequestData.CreatableTopic().setName(name));
            return request;
        });
        addBoth("topic", name -> new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName(name))));
        add("topic-id", new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName(null).setTopicId(new Uuid(7, 7)))));
        addBoth("topic", name -> {
            CreatePartitionsRequestData request = new CreatePartitionsRequestData();
            request.topics().add(new CreatePartitionsRequestData.CreatePartitionsTopic().setName(name));
            return request;
        });
        addBoth("topic", name -> new DeleteRecordsRequestData().setTopics(List.of(new DeleteRecordsRequestData.DeleteRecordsTopic().setName(name))));
        addBoth("topic", name -> {
            ElectLeadersRequestData request = new ElectLeadersRequestData();
            request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(name));
            return request;
        });
        add("all", new ElectLeadersRequestData().setTopicPartitions(null));
        addBoth("topic", name -> new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(name))));
    }

    private static MetadataRequestData metadata(String topic) {
        return new MetadataRequestData().setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
    }

    private void groups() {
        addBoth("group", name -> findCoordinator(CoordinatorType.GROUP, name));
        addBoth("group", name -> new DescribeGroupsRequestData().setGroups(List.of(name)));
        addBoth("group", name -> new ConsumerGroupDescribeRequestData().setGroupIds(List.of(name)));
        addBoth("group", name -> new ShareGroupDescribeRequestData().setGroupIds(List.of(name)));
        addBoth("group", name -> new StreamsGroupDescribeRequestData().setGroupIds(List.of(name)));
        requests.put("TxnShareAcknowledge", new TxnShareAcknowledgeRequestData()
                .setTransactionalId(OWN).setGroupId(OWN));
        requests.put("WatchShareRecords", new WatchShareRecordsRequestData()
                .setAdded(List.of(new AddedWatch().setGroupId(OWN))));
        requests.put("JmsCatalog", CatalogAction.RECEIVE_FROM_QUEUE.request(OWN, ""));
        requests.put("ReportListener", ListenerReports.request(OWN, ListenerReports.RUNNING));
        addBoth("group", name -> new DeleteGroupsRequestData().setGroupsNames(List.of(name)));
        addBoth("group", name -> new LeaveGroupRequestData().setGroupId(name));
        offsets("own-group-own-topic", OWN, OWN);
        offsets("own-group-other-topic", OWN, OTHER);
        offsets("other-group-other-topic", OTHER, OTHER);
    }

    private void offsets(String variant, String group, String topic) {
        add(variant, new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId(group)
                .setTopics(List.of(new OffsetFetchRequestData.OffsetFetchRequestTopics().setName(topic))))));
        add(variant, new OffsetCommitRequestData().setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(topic))));
        OffsetDeleteRequestData delete = new OffsetDeleteRequestData().setGroupId(group);
        delete.topics().add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic().setName(topic));
        add(variant, delete);
        shareOffsets(variant, group, topic);
        add(variant, OffsetResetMessages.request(group, OffsetReset.MemberHandling.REQUIRE_EMPTY,
                List.of(new OffsetResetMessages.Entry(new TopicPartition(topic, 0), 0))));
    }

    private void shareOffsets(String variant, String group, String topic) {
        add(variant, new DescribeShareGroupOffsetsRequestData().setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(group)
                .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic().setTopicName(topic))))));
        AlterShareGroupOffsetsRequestData alter = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        alter.topics().add(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic().setTopicName(topic));
        add(variant, alter);
        add(variant, ShareRecordMessages.listRequest(group, new TopicPartition(topic, 0), 0, 1));
        add(variant, ShareRecordMessages.alterRequest(group, new TopicPartition(topic, 0), 0, ShareRecordAction.MOVE_TO_DEAD_LETTERS));
        add(variant, FinishMessages.request(
                new FinishMessages.Request(FinishAction.MOVE, group, new TopicPartition("own", 0), topic, -1), List.of()));
        add(variant, new DeleteShareGroupOffsetsRequestData().setGroupId(group)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic().setTopicName(topic))));
    }

    private void transactions() {
        addBoth("transaction", name -> findCoordinator(CoordinatorType.TRANSACTION, name));
        addBoth("transaction", name -> new DescribeTransactionsRequestData().setTransactionalIds(List.of(name)));
        addBoth("transaction", name -> new InitProducerIdRequestData().setTransactionalId(name));
        requests.put("ReportPendingCommits", PendingCommitRequests.request(OWN));
        requests.put("ReportSplitTransaction", SplitRequests.request(OWN));
        requests.put("XaBranches", BranchMessages.request(BranchAction.RECOVER, OWN));
        add("idempotent", new InitProducerIdRequestData().setTransactionalId(null));
        addBoth("topic", name -> new WriteTxnMarkersRequestData().setMarkers(List.of(new WriteTxnMarkersRequestData.WritableTxnMarker()
                .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic().setName(name))))));
        for (OperatorAction action : OperatorAction.values()) {
            add(action.name(), OperatorMessages.request(action));
        }
    }

    private static ApiMessage findCoordinator(CoordinatorType type, String key) {
        return new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
    }

    private void configs() {
        configs("own-topic", ConfigResource.Type.TOPIC, OWN);
        configs("other-topic", ConfigResource.Type.TOPIC, OTHER);
        configs("own-group", ConfigResource.Type.GROUP, OWN);
        configs("other-group", ConfigResource.Type.GROUP, OTHER);
        configs("broker", ConfigResource.Type.BROKER, "1");
        configs("broker-logger", ConfigResource.Type.BROKER_LOGGER, "1");
    }

    private void configs(String variant, ConfigResource.Type type, String name) {
        add(variant, new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource().setResourceType(type.id()).setResourceName(name))));
        AlterConfigsRequestData alter = new AlterConfigsRequestData();
        alter.resources().add(new AlterConfigsRequestData.AlterConfigsResource().setResourceType(type.id()).setResourceName(name));
        add(variant, alter);
        IncrementalAlterConfigsRequestData incremental = new IncrementalAlterConfigsRequestData();
        incremental.resources().add(new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(type.id()).setResourceName(name));
        add(variant, incremental);
    }
}
