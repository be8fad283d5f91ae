package org.milena.compat.authorization;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirCollection;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopicCollection;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopicCollection;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequestCollection;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitionsCollection;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKeyCollection;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The requests of the matrix. Most name a resource that the ACLs cover, one that they do not, and a missing one of each kind. They change as little
 * as possible, so that every user meets the same state.
 */
final class Probes {

    static final String TOPIC = Grants.GRANTED + "topic";
    static final String OTHER_TOPIC = "other-topic";
    static final String GROUP = Grants.GRANTED + "group";
    static final String OTHER_GROUP = "other-group";
    static final String TRANSACTION = Grants.GRANTED + "transaction";
    static final String OTHER_TRANSACTION = "other-transaction";

    private static final List<String> MISSING = List.of(Grants.GRANTED + "missing", "other-missing");
    private static final List<String> TOPICS = List.of(TOPIC, OTHER_TOPIC, MISSING.get(0), MISSING.get(1));
    private static final List<String> GROUPS = List.of(GROUP, OTHER_GROUP, MISSING.get(0), MISSING.get(1));
    private static final List<String> TRANSACTIONS = List.of(TRANSACTION, OTHER_TRANSACTION, MISSING.get(0), MISSING.get(1));
    private static final Uuid UNKNOWN_ID = new Uuid(7, 7);
    /** No transaction has this producer id, so an authorized request fails without an effect. */
    private static final long PRODUCER = 987_654_321;
    private static final int TIMEOUT_MS = 30_000;

    /** One request, built for a version. */
    record Probe(ApiKeys key, String what, int minVersion, int maxVersion, IntFunction<ApiMessage> request) {

        @Override
        public String toString() {
            return key.name + (what.isEmpty() ? "" : ", " + what);
        }
    }

    private final Map<String, Uuid> ids;
    private final List<Probe> all = new ArrayList<>();

    /** @param ids of the two topics that exist */
    Probes(Map<String, Uuid> ids) {
        this.ids = ids;
        records();
        metadata();
        topics();
        configs();
        groups();
        offsets();
        shareGroups();
        streamsGroups();
        transactions();
        cluster();
        security();
    }

    List<Probe> all() {
        return all;
    }

    private void add(ApiKeys key, String what, IntFunction<ApiMessage> request) {
        add(key, what, 0, Short.MAX_VALUE, request);
    }

    private void add(ApiKeys key, String what, int minVersion, int maxVersion, IntFunction<ApiMessage> request) {
        all.add(new Probe(key, what, minVersion, maxVersion, request));
    }

    private static <T> List<T> each(List<String> names, Function<String, T> entry) {
        return names.stream().map(entry).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Applies the setter to an entry for the name, or for the id if the version has ids. */
    private <T> List<T> eachTopic(boolean byId, Function<String, T> named, Function<Uuid, T> identified) {
        return byId ? Stream.of(ids.get(TOPIC), ids.get(OTHER_TOPIC), UNKNOWN_ID).map(identified).toList() : each(TOPICS, named);
    }

    private void records() {
        add(ApiKeys.PRODUCE, "", 3, Short.MAX_VALUE, version -> produce(version, null, false));
        add(ApiKeys.PRODUCE, "a transactional batch without an id", 3, Short.MAX_VALUE, version -> produce(version, null, true));
        add(ApiKeys.PRODUCE, "a transactional batch", 3, Short.MAX_VALUE, version -> produce(version, TRANSACTION, true));
        add(ApiKeys.FETCH, "", version -> {
            List<FetchPartition> partitions = List.of(new FetchPartition().setPartitionMaxBytes(100));
            return new FetchRequestData().setSessionEpoch(-1).setTopics(eachTopic(version >= 13,
                    name -> new FetchTopic().setTopic(name).setPartitions(partitions), id ->
                            new FetchTopic().setTopicId(id).setPartitions(partitions)));
        });
        add(ApiKeys.LIST_OFFSETS, "", version -> new ListOffsetsRequestData().setReplicaId(-1).setTopics(each(TOPICS,
                name -> new ListOffsetsTopic().setName(name).setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1))))));
        add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, "", version -> new OffsetForLeaderEpochRequestData().setReplicaId(-1).setTopics(
                new OffsetForLeaderTopicCollection(each(TOPICS,
                        name -> new OffsetForLeaderTopic().setTopic(name).setPartitions(List.of(new OffsetForLeaderPartition()))))));
        add(ApiKeys.DESCRIBE_PRODUCERS, "", version -> new DescribeProducersRequestData().setTopics(new TopicRequestCollection(each(TOPICS,
                name -> new DescribeProducersRequestData.TopicRequest().setName(name).setPartitionIndexes(List.of(0))))));
    }

    private ApiMessage produce(int version, String transactionalId, boolean transactional) {
        Supplier<List<PartitionProduceData>> partitions = () -> List.of(new PartitionProduceData().setRecords(transactional
                ? MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, (short) 0, 0, new SimpleRecord(new byte[1]))
                : MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))));
        return new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS).setTransactionalId(transactionalId)
                .setTopicData(new TopicProduceDataCollection(eachTopic(version >= 13,
                        name -> new TopicProduceData().setName(name).setPartitionData(partitions.get()),
                        id -> new TopicProduceData().setTopicId(id).setPartitionData(partitions.get()))));
    }

    private void metadata() {
        add(ApiKeys.METADATA, "by name", 4, Short.MAX_VALUE, version -> new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(version >= 8).setTopics(each(TOPICS, name -> new MetadataRequestTopic().setName(name))));
        add(ApiKeys.METADATA, "the cluster's operations", 8, 10,
                version -> new MetadataRequestData().setIncludeClusterAuthorizedOperations(true).setTopics(List.of()));
        add(ApiKeys.METADATA, "by id", 12, Short.MAX_VALUE, version -> new MetadataRequestData().setIncludeTopicAuthorizedOperations(true)
                .setTopics(eachTopic(true, null, id -> new MetadataRequestTopic().setName(null).setTopicId(id))));
        add(ApiKeys.METADATA, "all topics", version -> new MetadataRequestData().setTopics(version == 0 ? List.of() : null));
        add(ApiKeys.METADATA, "auto-creation of an illegal name", version -> new MetadataRequestData()
                .setTopics(each(MISSING, name -> new MetadataRequestTopic().setName(name + "!"))));
        add(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, "by name", version -> new DescribeTopicPartitionsRequestData()
                .setTopics(each(TOPICS, name -> new DescribeTopicPartitionsRequestData.TopicRequest().setName(name))));
        add(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, "all topics", version -> new DescribeTopicPartitionsRequestData());
        add(ApiKeys.DESCRIBE_CLUSTER, "", version -> new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
    }

    private void topics() {
        add(ApiKeys.CREATE_TOPICS, "", version -> new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(TIMEOUT_MS)
                .setTopics(new CreatableTopicCollection(each(TOPICS,
                        name -> new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1)))));
        add(ApiKeys.DELETE_TOPICS, "by name", version -> version < 6
                ? new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS).setTopicNames(MISSING)
                : new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS).setTopics(each(MISSING, name -> new DeleteTopicState().setName(name))));
        add(ApiKeys.DELETE_TOPICS, "an unknown id", 6, Short.MAX_VALUE, version -> new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS)
                .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(UNKNOWN_ID))));
        add(ApiKeys.CREATE_PARTITIONS, "", version -> new CreatePartitionsRequestData().setValidateOnly(true).setTimeoutMs(TIMEOUT_MS)
                .setTopics(new CreatePartitionsTopicCollection(each(TOPICS,
                        name -> new CreatePartitionsTopic().setName(name).setCount(2).setAssignments(null)))));
        add(ApiKeys.DELETE_RECORDS, "", version -> new DeleteRecordsRequestData().setTimeoutMs(TIMEOUT_MS).setTopics(each(TOPICS,
                name -> new DeleteRecordsTopic().setName(name).setPartitions(List.of(new DeleteRecordsPartition())))));
    }

    private void configs() {
        Map<String, List<ConfigResource>> kinds = new LinkedHashMap<>();
        kinds.put("topics", each(TOPICS, name -> new ConfigResource(ConfigResource.Type.TOPIC, name)));
        kinds.put("groups", each(GROUPS, name -> new ConfigResource(ConfigResource.Type.GROUP, name)));
        kinds.put("a broker", List.of(new ConfigResource(ConfigResource.Type.BROKER, "1")));
        kinds.forEach((kind, resources) -> {
            add(ApiKeys.DESCRIBE_CONFIGS, kind, version -> new DescribeConfigsRequestData().setResources(resources.stream().map(resource ->
                    new DescribeConfigsResource().setResourceType(resource.type().id()).setResourceName(resource.name()).setConfigurationKeys(null))
                    .toList()));
            add(ApiKeys.ALTER_CONFIGS, kind, version -> new AlterConfigsRequestData().setValidateOnly(true).setResources(
                    new AlterConfigsRequestData.AlterConfigsResourceCollection(resources.stream().map(resource ->
                            new AlterConfigsRequestData.AlterConfigsResource().setResourceType(resource.type().id()).setResourceName(resource.name()))
                            .toList())));
            add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, kind, version -> new IncrementalAlterConfigsRequestData().setValidateOnly(true).setResources(
                    new IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection(resources.stream().map(resource ->
                            new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(resource.type().id())
                                    .setResourceName(resource.name())).toList())));
        });
        add(ApiKeys.LIST_CONFIG_RESOURCES, "", 1, Short.MAX_VALUE,
                version -> new ListConfigResourcesRequestData().setResourceTypes(List.of(ConfigResource.Type.TOPIC.id())));
    }

    private void groups() {
        for (byte type = 0; type <= 1; type++) {
            byte keyType = type;
            List<String> keys = type == 0 ? GROUPS : TRANSACTIONS;
            add(ApiKeys.FIND_COORDINATOR, "key type " + type, 1, Short.MAX_VALUE, version -> version < 4
                    ? new FindCoordinatorRequestData().setKeyType(keyType).setKey(keys.get(0))
                    : new FindCoordinatorRequestData().setKeyType(keyType).setCoordinatorKeys(keys));
        }
        String group = MISSING.get(0);
        add(ApiKeys.JOIN_GROUP, "", version -> new JoinGroupRequestData().setGroupId(group).setSessionTimeoutMs(1).setProtocolType("consumer"));
        add(ApiKeys.SYNC_GROUP, "", version -> new SyncGroupRequestData().setGroupId(group).setMemberId("m")
                .setProtocolType(version < 5 ? null : "consumer").setProtocolName(version < 5 ? null : "range"));
        add(ApiKeys.HEARTBEAT, "", version -> new HeartbeatRequestData().setGroupId(group).setMemberId("m"));
        add(ApiKeys.LEAVE_GROUP, "", 0, 2, version -> new LeaveGroupRequestData().setGroupId(group).setMemberId("m"));
        for (List<String> topics : List.of(List.of(TOPIC), List.of(TOPIC, OTHER_TOPIC))) {
            add(ApiKeys.CONSUMER_GROUP_HEARTBEAT, topics.toString(), version -> new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(GROUP + "-live").setMemberId("m").setMemberEpoch(1).setSubscribedTopicNames(topics));
        }
        add(ApiKeys.DESCRIBE_GROUPS, "", version -> new DescribeGroupsRequestData().setGroups(GROUPS).setIncludeAuthorizedOperations(version >= 3));
        add(ApiKeys.CONSUMER_GROUP_DESCRIBE, "", version -> new ConsumerGroupDescribeRequestData().setIncludeAuthorizedOperations(true)
                .setGroupIds(List.of(GROUP + "-live", OTHER_GROUP + "-live", GROUP + "-live-on-other", MISSING.get(0), MISSING.get(1))));
        add(ApiKeys.LIST_GROUPS, "", version -> new ListGroupsRequestData());
        add(ApiKeys.DELETE_GROUPS, "", version -> new DeleteGroupsRequestData().setGroupsNames(MISSING));
    }

    private void offsets() {
        List<OffsetCommitRequestPartition> committed = List.of(new OffsetCommitRequestPartition());
        add(ApiKeys.OFFSET_COMMIT, "", version -> new OffsetCommitRequestData().setGroupId(GROUP).setTopics(eachTopic(version >= 10,
                name -> new OffsetCommitRequestTopic().setName(name).setPartitions(committed),
                id -> new OffsetCommitRequestTopic().setTopicId(id).setPartitions(committed))));
        add(ApiKeys.OFFSET_FETCH, "one group", 1, 7, version -> new OffsetFetchRequestData().setGroupId(GROUP)
                .setTopics(each(TOPICS, name -> new OffsetFetchRequestTopic().setName(name).setPartitionIndexes(List.of(0)))));
        add(ApiKeys.OFFSET_FETCH, "all topics of one group", 2, 7, version -> new OffsetFetchRequestData().setGroupId(GROUP).setTopics(null));
        add(ApiKeys.OFFSET_FETCH, "groups", 8, Short.MAX_VALUE, version -> new OffsetFetchRequestData().setGroups(each(GROUPS,
                group -> new OffsetFetchRequestGroup().setGroupId(group).setTopics(eachTopic(version >= 10,
                        name -> new OffsetFetchRequestTopics().setName(name).setPartitionIndexes(List.of(0)),
                        id -> new OffsetFetchRequestTopics().setTopicId(id).setPartitionIndexes(List.of(0)))))));
        add(ApiKeys.OFFSET_FETCH, "all topics of groups", 8, Short.MAX_VALUE,
                version -> new OffsetFetchRequestData().setGroups(each(GROUPS, group ->
                        new OffsetFetchRequestGroup().setGroupId(group).setTopics(null))));
        add(ApiKeys.OFFSET_DELETE, "", version -> new OffsetDeleteRequestData().setGroupId(GROUP + "-emptied")
                .setTopics(new OffsetDeleteRequestTopicCollection(each(TOPICS,
                        name -> new OffsetDeleteRequestTopic().setName(name).setPartitions(List.of(new OffsetDeleteRequestPartition()))))));
    }

    /** The live groups are consumer groups, and no share session exists, so an authorized request fails without an effect. */
    private void shareGroups() {
        for (String group : List.of(GROUP + "-live", OTHER_GROUP + "-live")) {
            add(ApiKeys.SHARE_GROUP_HEARTBEAT, group, version -> new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId("m")
                    .setMemberEpoch(1).setSubscribedTopicNames(List.of(TOPIC)));
            add(ApiKeys.SHARE_FETCH, group, version -> new ShareFetchRequestData().setGroupId(group).setMemberId(UNKNOWN_ID.toString())
                    .setShareSessionEpoch(1));
            add(ApiKeys.SHARE_ACKNOWLEDGE, group, version -> new ShareAcknowledgeRequestData().setGroupId(group)
                    .setMemberId(UNKNOWN_ID.toString()).setShareSessionEpoch(1));
            add(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, group, version -> new AlterShareGroupOffsetsRequestData().setGroupId(group));
            add(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, group, version -> new DeleteShareGroupOffsetsRequestData().setGroupId(group)
                    .setTopics(List.of(new DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic().setTopicName(TOPIC))));
        }
        add(ApiKeys.SHARE_GROUP_DESCRIBE, "", version -> new ShareGroupDescribeRequestData().setGroupIds(GROUPS));
        add(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, "", version -> new DescribeShareGroupOffsetsRequestData()
                .setGroups(each(MISSING, name -> new DescribeShareGroupOffsetsRequestGroup().setGroupId(name).setTopics(null))));
    }

    private void streamsGroups() {
        for (String group : List.of(GROUP + "-live", OTHER_GROUP + "-live")) {
            // Without a rebalance timeout the join is invalid, so it is authorized but creates no group.
            add(ApiKeys.STREAMS_GROUP_HEARTBEAT, group, version -> new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId("m")
                    .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(
                            new StreamsGroupHeartbeatRequestData.Subtopology().setSubtopologyId("0").setSourceTopics(List.of(TOPIC))))));
        }
        add(ApiKeys.STREAMS_GROUP_DESCRIBE, "", version -> new StreamsGroupDescribeRequestData().setGroupIds(GROUPS));
    }

    private void transactions() {
        add(ApiKeys.INIT_PRODUCER_ID, "idempotent", version -> new InitProducerIdRequestData().setTransactionalId(null));
        add(ApiKeys.INIT_PRODUCER_ID, "transactional",
                version -> new InitProducerIdRequestData().setTransactionalId(TRANSACTION).setTransactionTimeoutMs(Integer.MAX_VALUE));
        for (List<String> topics : List.of(List.of(TOPIC), TOPICS)) {
            add(ApiKeys.ADD_PARTITIONS_TO_TXN, topics.toString(), 0, 3, version -> new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId(TRANSACTION).setV3AndBelowProducerId(PRODUCER).setV3AndBelowTopics(partitions(topics)));
        }
        add(ApiKeys.ADD_PARTITIONS_TO_TXN, "as a broker", 4, Short.MAX_VALUE, version -> new AddPartitionsToTxnRequestData().setTransactions(
                new AddPartitionsToTxnTransactionCollection(List.of(new AddPartitionsToTxnTransaction().setTransactionalId(TRANSACTION)
                        .setProducerId(PRODUCER).setTopics(partitions(List.of(TOPIC)))))));
        add(ApiKeys.ADD_OFFSETS_TO_TXN, "",
                version -> new AddOffsetsToTxnRequestData().setTransactionalId(TRANSACTION).setProducerId(PRODUCER).setGroupId(GROUP));
        add(ApiKeys.TXN_OFFSET_COMMIT, "", 0, 5, version -> new TxnOffsetCommitRequestData().setTransactionalId(TRANSACTION).setProducerId(PRODUCER)
                .setGroupId(GROUP).setTopics(each(TOPICS,
                        name -> new TxnOffsetCommitRequestTopic().setName(name).setPartitions(List.of(new TxnOffsetCommitRequestPartition())))));
        add(ApiKeys.END_TXN, "", version -> new EndTxnRequestData().setTransactionalId(TRANSACTION).setProducerId(PRODUCER));
        add(ApiKeys.LIST_TRANSACTIONS, "", version -> new ListTransactionsRequestData());
        add(ApiKeys.DESCRIBE_TRANSACTIONS, "", version -> new DescribeTransactionsRequestData().setTransactionalIds(TRANSACTIONS));
        add(ApiKeys.WRITE_TXN_MARKERS, "", version -> new WriteTxnMarkersRequestData().setMarkers(List.of(new WritableTxnMarker()
                .setProducerId(PRODUCER).setTopics(List.of(new WritableTxnMarkerTopic().setName(MISSING.get(0)).setPartitionIndexes(List.of(0)))))));
    }

    private static AddPartitionsToTxnTopicCollection partitions(List<String> topics) {
        return new AddPartitionsToTxnTopicCollection(each(topics, name -> new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0))));
    }

    private void cluster() {
        add(ApiKeys.DESCRIBE_LOG_DIRS, "", version -> new DescribeLogDirsRequestData().setTopics(new DescribableLogDirTopicCollection(
                List.of(new DescribableLogDirTopic().setTopic(OTHER_TOPIC).setPartitions(List.of(0))))));
        add(ApiKeys.ALTER_REPLICA_LOG_DIRS, "", version -> new AlterReplicaLogDirsRequestData().setDirs(new AlterReplicaLogDirCollection(List.of(
                new AlterReplicaLogDir().setPath("/no-such-log-dir").setTopics(new AlterReplicaLogDirTopicCollection(
                        List.of(new AlterReplicaLogDirTopic().setName(OTHER_TOPIC).setPartitions(List.of(0)))))))));
        add(ApiKeys.ELECT_LEADERS, "", version -> new ElectLeadersRequestData().setTimeoutMs(TIMEOUT_MS).setTopicPartitions(
                new TopicPartitionsCollection(List.of(new ElectLeadersRequestData.TopicPartitions().setTopic(OTHER_TOPIC)
                        .setPartitions(List.of(0))))));
        add(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, "", version -> new AlterPartitionReassignmentsRequestData().setTimeoutMs(TIMEOUT_MS)
                .setTopics(List.of(new ReassignableTopic().setName(OTHER_TOPIC)
                        .setPartitions(List.of(new ReassignablePartition().setReplicas(null))))));
        add(ApiKeys.LIST_PARTITION_REASSIGNMENTS, "", version ->
                new ListPartitionReassignmentsRequestData().setTimeoutMs(TIMEOUT_MS).setTopics(null));
        add(ApiKeys.UNREGISTER_BROKER, "", version -> new UnregisterBrokerRequestData().setBrokerId(77));
        add(ApiKeys.DESCRIBE_QUORUM, "", version -> DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        add(ApiKeys.UPDATE_FEATURES, "", version -> new UpdateFeaturesRequestData().setFeatureUpdates(new FeatureUpdateKeyCollection(
                List.of(new FeatureUpdateKey().setFeature("group.version").setMaxVersionLevel((short) 77)))));
    }

    private void security() {
        add(ApiKeys.DESCRIBE_ACLS, "", version -> new DescribeAclsRequestData().setResourceTypeFilter(ResourceType.ANY.code())
                .setResourceNameFilter(null).setPatternTypeFilter(PatternType.ANY.code()).setPrincipalFilter("User:only-topic-read")
                        .setHostFilter(null)
                .setOperation(AclOperation.ANY.code()).setPermissionType(AclPermissionType.ANY.code()));
        add(ApiKeys.CREATE_ACLS, "", version -> new CreateAclsRequestData().setCreations(List.of(new AclCreation()
                .setResourceType(ResourceType.TOPIC.code()).setResourceName("unused").setResourcePatternType(PatternType.LITERAL.code())
                .setPrincipal("User:unused").setHost("*").setOperation(AclOperation.READ.code()).setPermissionType(AclPermissionType.ALLOW.code()))));
        add(ApiKeys.DELETE_ACLS, "", version -> new DeleteAclsRequestData().setFilters(List.of(new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.ANY.code()).setResourceNameFilter(null).setPatternTypeFilter(PatternType.ANY.code())
                .setPrincipalFilter("User:missing").setHostFilter(null).setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code()))));
        add(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, "",
                version -> new DescribeUserScramCredentialsRequestData().setUsers(List.of(new UserName().setName("missing"))));
        add(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, "", version -> new AlterUserScramCredentialsRequestData()
                .setDeletions(List.of(new ScramCredentialDeletion().setName("missing").setMechanism((byte) 1))));
        add(ApiKeys.DESCRIBE_CLIENT_QUOTAS, "", version -> new DescribeClientQuotasRequestData());
        add(ApiKeys.ALTER_CLIENT_QUOTAS, "", version -> new AlterClientQuotasRequestData().setValidateOnly(true).setEntries(List.of(
                new EntryData().setEntity(List.of(new EntityData().setEntityType("user").setEntityName("unused")))
                        .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1000))))));
    }
}
