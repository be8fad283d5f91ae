package org.milena.broker.handler;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.metadata.MetadataImage;

/** For each of Kafka's APIs that refuses resources one by one, a repeatable request that names the given topics, groups or transactional ids. */
final class MultiResourceRequests {

    /** The group or transactional id of a request whose resources are topics. */
    static final String OWNER = "open";

    private final Map<ApiKeys, BiFunction<Short, List<String>, ApiMessage>> requests = new EnumMap<>(ApiKeys.class);
    private final Supplier<MetadataImage> metadata;

    MultiResourceRequests(Supplier<MetadataImage> metadata) {
        this.metadata = metadata;
        records();
        topics();
        groups();
        transactions();
    }

    Set<ApiKeys> apis() {
        return requests.keySet();
    }

    /** Returns null if this version has room for one resource only. */
    ApiMessage get(ApiKeys api, int version, String... names) {
        return requests.get(api).apply((short) version, List.of(names));
    }

    private void add(ApiKeys api, BiFunction<Short, List<String>, ApiMessage> request) {
        requests.put(api, request);
    }

    private Uuid id(String topic) {
        return metadata.get().topic(topic).id();
    }

    /** Records go to partition 1, so partition 0 has nothing to fetch. */
    private void records() {
        add(ApiKeys.PRODUCE, (version, names) -> {
            ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
            names.forEach(name -> request.topicData().add(new TopicProduceData().setName(name).setTopicId(id(name)).setPartitionData(List.of(
                    new PartitionProduceData().setIndex(1).setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])))))));
            return request;
        });
        add(ApiKeys.FETCH, (version, names) -> {
            FetchRequestData request = new FetchRequestData();
            names.forEach(name -> request.topics().add(new FetchTopic().setTopic(name).setTopicId(id(name))
                    .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1024)))));
            return request;
        });
        add(ApiKeys.LIST_OFFSETS, (version, names) -> {
            ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1);
            names.forEach(name -> request.topics().add(new ListOffsetsTopic().setName(name)
                    .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1)))));
            return request;
        });
        add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, (version, names) -> {
            OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
            names.forEach(name -> request.topics().add(new OffsetForLeaderTopic().setTopic(name)
                    .setPartitions(List.of(new OffsetForLeaderPartition()))));
            return request;
        });
        add(ApiKeys.DESCRIBE_PRODUCERS, (version, names) -> {
            DescribeProducersRequestData request = new DescribeProducersRequestData();
            names.forEach(name -> request.topics().add(new DescribeProducersRequestData.TopicRequest().setName(name)
                    .setPartitionIndexes(List.of(0))));
            return request;
        });
        add(ApiKeys.DELETE_RECORDS, (version, names) -> {
            DeleteRecordsRequestData request = new DeleteRecordsRequestData().setTimeoutMs(30_000);
            names.forEach(name -> request.topics().add(new DeleteRecordsTopic().setName(name)
                    .setPartitions(List.of(new DeleteRecordsPartition()))));
            return request;
        });
    }

    private void topics() {
        add(ApiKeys.METADATA, (version, names) -> {
            MetadataRequestData request = new MetadataRequestData();
            names.forEach(name -> request.topics().add(new MetadataRequestTopic().setName(name)));
            return request;
        });
        add(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, (version, names) -> {
            DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData();
            names.forEach(name -> request.topics().add(new DescribeTopicPartitionsRequestData.TopicRequest().setName(name)));
            return request;
        });
        add(ApiKeys.CREATE_TOPICS, (version, names) -> {
            CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(true);
            names.forEach(name -> request.topics().add(new CreatableTopic().setName(name + "-absent").setNumPartitions(1)
                    .setReplicationFactor((short) 1)));
            return request;
        });
        add(ApiKeys.CREATE_PARTITIONS, (version, names) -> {
            CreatePartitionsRequestData request = new CreatePartitionsRequestData().setValidateOnly(true);
            names.forEach(name -> request.topics().add(new CreatePartitionsTopic().setName(name).setCount(3).setAssignments(null)));
            return request;
        });
        add(ApiKeys.DELETE_TOPICS, (version, names) -> {
            List<String> absent = names.stream().map(name -> name + "-absent").toList();
            return version < 6 ? new DeleteTopicsRequestData().setTopicNames(absent)
                    : new DeleteTopicsRequestData().setTopics(absent.stream().map(name -> new DeleteTopicState().setName(name)).toList());
        });
        add(ApiKeys.DESCRIBE_CONFIGS, (version, names) -> {
            DescribeConfigsRequestData request = new DescribeConfigsRequestData();
            names.forEach(name -> request.resources().add(new DescribeConfigsResource().setResourceType(ConfigResource.Type.TOPIC.id())
                    .setResourceName(name)));
            return request;
        });
        add(ApiKeys.ALTER_CONFIGS, (version, names) -> {
            AlterConfigsRequestData request = new AlterConfigsRequestData().setValidateOnly(true);
            names.forEach(name -> request.resources().add(new AlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(name)));
            return request;
        });
        add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (version, names) -> {
            IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData().setValidateOnly(true);
            names.forEach(name -> request.resources().add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(name)));
            return request;
        });
    }

    private void groups() {
        add(ApiKeys.FIND_COORDINATOR, (version, names) -> version < 4 ? null : new FindCoordinatorRequestData().setCoordinatorKeys(names));
        add(ApiKeys.DESCRIBE_GROUPS, (version, names) -> new DescribeGroupsRequestData().setGroups(names));
        add(ApiKeys.CONSUMER_GROUP_DESCRIBE, (version, names) -> new ConsumerGroupDescribeRequestData().setGroupIds(names));
        add(ApiKeys.SHARE_GROUP_DESCRIBE, (version, names) -> new ShareGroupDescribeRequestData().setGroupIds(names));
        add(ApiKeys.STREAMS_GROUP_DESCRIBE, (version, names) -> new StreamsGroupDescribeRequestData().setGroupIds(names));
        add(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, (version, names) -> new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(OWNER).setTopics(names.stream()
                        .map(name -> new DescribeShareGroupOffsetsRequestTopic().setTopicName(name).setPartitions(List.of(0))).toList()))));
        add(ApiKeys.DELETE_GROUPS, (version, names) ->
                new DeleteGroupsRequestData().setGroupsNames(names.stream().map(name -> name + "-absent").toList()));
        add(ApiKeys.OFFSET_FETCH, (version, names) -> version < 8
                ? new OffsetFetchRequestData().setGroupId(OWNER).setTopics(names.stream().map(name ->
                        new OffsetFetchRequestTopic().setName(name).setPartitionIndexes(List.of(0))).toList())
                : new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(OWNER).setTopics(names.stream().map(name ->
                        new OffsetFetchRequestTopics().setName(name).setTopicId(id(name)).setPartitionIndexes(List.of(0))).toList()))));
        add(ApiKeys.OFFSET_COMMIT, (version, names) -> {
            OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(OWNER);
            names.forEach(name -> request.topics().add(new OffsetCommitRequestTopic().setName(name).setTopicId(id(name))
                    .setPartitions(List.of(new OffsetCommitRequestPartition()))));
            return request;
        });
        add(ApiKeys.OFFSET_DELETE, (version, names) -> {
            OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(OWNER);
            names.forEach(name -> request.topics().add(new OffsetDeleteRequestTopic().setName(name)
                    .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(1)))));
            return request;
        });
    }

    private void transactions() {
        add(ApiKeys.DESCRIBE_TRANSACTIONS, (version, names) -> new DescribeTransactionsRequestData().setTransactionalIds(names));
        add(ApiKeys.TXN_OFFSET_COMMIT, (version, names) -> {
            TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setGroupId(OWNER).setTransactionalId(OWNER).setProducerId(99);
            names.forEach(name -> request.topics().add(new TxnOffsetCommitRequestTopic().setName(name).setTopicId(id(name))
                    .setPartitions(List.of(new TxnOffsetCommitRequestPartition()))));
            return request;
        });
    }
}
