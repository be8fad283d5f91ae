package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition;

/** Makes topics in a simulated cluster, and writes to their first partitions, for tests that tell one story. */
record SimTopics(SimCluster cluster) {

    SimNode controller() {
        return cluster.node(cluster.store.view().controller());
    }

    /** Makes them by one request. */
    void create(List<CreatableTopic> topics) {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().addAll(topics);
        CompletableFuture<CreateTopicsResponseData> answer = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(cluster.world.get(answer).topics()).allMatch(topic -> topic.errorCode() == Errors.NONE.code());
    }

    void create(String name, Integer... replicas) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(replicas)));
        create(List.of(topic));
    }

    PartitionImage state(String topic) {
        return controller().image().topic(topic).partitions().get(0);
    }

    Partition leader(String topic) {
        return cluster.node(state(topic).leader()).replicas.partition(topic, 0);
    }

    /** Returns when the record is committed. */
    void write(String topic, String value) {
        Partition leader = leader(topic);
        leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))).buffer(), AppendOrigin.CLIENT, -1,
                error -> { });
        cluster.world.advance(200);
        assertThat(leader.highWatermark()).isEqualTo(leader.log().logEndOffset());
    }

    Collection<String> read(String topic) {
        return LogEntry.values(leader(topic).log(), leader(topic).highWatermark()).values();
    }
}
