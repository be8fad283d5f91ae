package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.CoordinatorPartitions;
import org.milena.broker.replication.LeaderLease;
import org.milena.broker.replication.Partition;

/** Tests a leader that cannot reach the metadata database: it keeps leading only while it can rule out that it has been replaced. */
class LeaderLeaseTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private SimNode initialLeader;

    @BeforeEach
    void create() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 3));
        cluster.nodes.stream().filter(node -> node.image().controllerId() == node.id).findAny().orElseThrow().topics.createTopics(request);
        cluster.world.advance(1_000);
        initialLeader = cluster.node(state(cluster.nodes.get(0)).leader());
        assertThat(append(initialLeader, -1)).isCompleted();
    }

    private static PartitionImage state(SimNode seenBy) {
        return seenBy.image().topic("orders").partitions().get(0);
    }

    private SimNode follower() {
        return cluster.node(initialLeader.id % 3 + 1);
    }

    private static ByteBuffer record() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord("a".getBytes(StandardCharsets.UTF_8))).buffer();
    }

    /** Appends a record and advances the clock by 200 ms. The future shows the outcome at that time. */
    private CompletableFuture<Void> append(SimNode leader, int acks) {
        CompletableFuture<Void> appended = new CompletableFuture<>();
        leader.replicas.partition("orders", 0).append(record(), AppendOrigin.CLIENT, acks, error -> {
            if (error == null) {
                appended.complete(null);
            } else {
                appended.completeExceptionally(error);
            }
        });
        cluster.world.advance(200);
        return appended;
    }

    /** Fetches from the initial leader as a consumer. */
    private Errors fetch(long offset) {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1000).setSessionEpoch(-1);
        request.topics().add(new FetchTopic().setTopicId(initialLeader.image().topic("orders").id())
                .setPartitions(List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1000))));
        CompletableFuture<ApiMessage> response = initialLeader.sendRequest(request);
        cluster.world.advance(10);
        return Errors.forCode(((FetchResponseData) response.join()).responses().get(0).partitions().get(0).errorCode());
    }

    private CompletableFuture<Errors> listOffsets(long timestamp) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(
                new ListOffsetsTopic().setName("orders").setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)))));
        CompletableFuture<ApiMessage> response = initialLeader.sendRequest(request);
        cluster.world.advance(200);
        return response.thenApply(data -> Errors.forCode(((ListOffsetsResponseData) data).topics().get(0).partitions().get(0).errorCode()));
    }

    @ParameterizedTest
    @ValueSource(longs = {ListOffsetsRequest.LATEST_TIMESTAMP, ListOffsetsRequest.MAX_TIMESTAMP, Long.MAX_VALUE})
    void aLeaderThatWasReplacedDuringAPauseDoesNotTellItsLogEnd(long timestamp) {
        initialLeader.hang();
        cluster.world.advance(3 * Membership.MIN_SESSION_TIMEOUT_MS);
        assertThat(append(cluster.node(state(follower()).leader()), -1)).isCompleted();

        initialLeader.setStoreUnreachable(true); // It has not read the new metadata yet.
        initialLeader.resume();

        assertThat(listOffsets(timestamp)).isCompletedWithValue(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @ParameterizedTest
    @CsvSource({"1, NOT_LEADER_OR_FOLLOWER", "2, NONE"})
    void withoutTheDatabaseTheLogEndIsToldWhileTheSilentReplicasAreTooFewToCommit(String minIsr, Errors withOneFollower) {
        new SimAdmin(cluster).set(ConfigResource.Type.TOPIC, "orders", Map.of("min.insync.replicas", minIsr));
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        cluster.world.advance(60_000);
        assertThat(listOffsets(ListOffsetsRequest.LATEST_TIMESTAMP)).isCompletedWithValue(Errors.NONE);

        follower().hang();
        CompletableFuture<Errors> answer = listOffsets(ListOffsetsRequest.LATEST_TIMESTAMP);
        cluster.world.advance(2_000);

        assertThat(answer).isCompletedWithValue(withOneFollower);
    }

    @Test
    void aReplacedLeaderRejectsClientsWithNotLeader() {
        initialLeader.setStoreUnreachable(true);
        cluster.world.advance(Membership.MIN_SESSION_TIMEOUT_MS + 1_000);
        CompletableFuture<Void> waiting = append(initialLeader, -1);
        cluster.world.advance(Membership.MIN_SESSION_TIMEOUT_MS);
        assertThat(state(follower()).leader()).as("a new leader was elected").isNotEqualTo(initialLeader.id);
        assertThat(state(initialLeader).leader()).as("the old leader's metadata is stale").isEqualTo(initialLeader.id);
        assertThatThrownBy(() -> append(initialLeader, 1)).isInstanceOf(NotLeaderOrFollowerException.class)
                .hasMessage("This broker may no longer be the leader of orders-0 (epoch " + state(initialLeader).leaderEpoch()
                + "): it reaches neither its followers nor the metadata database");
        assertThat(waiting).as("a pending append fails too").isCompletedExceptionally();
        assertThat(fetch(0)).as("committed records can be read").isEqualTo(Errors.NONE);
        assertThat(fetch(1)).as("a consumer that waits for more").isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(fetch(1_000)).as("a consumer whose group has read further at the new leader").isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        int epoch = state(initialLeader).leaderEpoch();
        CoordinatorPartitions coordinated = new CoordinatorPartitions(initialLeader.replicas, "orders");
        assertThat(coordinated.confirms(0, epoch)).isFalse();
        CompletableFuture<Throwable> appendError = new CompletableFuture<>();
        coordinated.append(0, epoch, record(), (offset, error) -> appendError.complete(error));
        cluster.world.advance(10);
        assertThat(appendError).as("a retriable error, so the coordinator keeps its state")
                .isCompletedWithValueMatching(NotEnoughReplicasException.class::isInstance);
        initialLeader.setStoreUnreachable(false);
        cluster.world.advance(2_000);
        assertThat(initialLeader.replicas.led("orders", 0)).isNull();
        assertThat(append(cluster.node(state(initialLeader).leader()), -1)).isCompleted();
        assertThat(initialLeader.log(ORDERS).logEndOffset()).as("the old leader has become a follower")
                .isEqualTo(follower().log(ORDERS).logEndOffset());
    }

    @Test
    void theLeaderKeepsLeadingWhileNoBrokerReachesTheDatabase() {
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        for (int minute = 0; minute < 5; minute++) {
            cluster.world.advance(60_000);
            assertThat(append(initialLeader, 1)).isCompleted();
            assertThat(append(initialLeader, -1)).isCompleted();
            assertThat(new CoordinatorPartitions(initialLeader.replicas, "orders").confirms(0, state(initialLeader).leaderEpoch())).isTrue();
        }
        follower().kill();
        cluster.world.advance(60_000);
        assertThat(append(initialLeader, 1)).as("the remaining follower renews the lease").isCompleted();
    }

    @Test
    void anOffsetBeyondTheLogEndIsOutOfRangeOnlyWhileTheLeadersMetadataIsCurrent() {
        assertThat(fetch(1_000)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        cluster.world.advance(2 * Membership.MIN_SESSION_TIMEOUT_MS);
        assertThat(fetch(1)).as("followers keep the lease").isEqualTo(Errors.NONE);
        assertThat(fetch(1_000)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        cluster.nodes.forEach(node -> node.setStoreUnreachable(false));
        cluster.world.advance(2_000);
        assertThat(fetch(1_000)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void anExpiredLeaseIsRenewedWhenAFollowerFetchesAgain() {
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        cluster.nodes.stream().filter(node -> node != initialLeader).forEach(node -> cluster.cut(node.id, initialLeader.id));
        cluster.world.advance(2 * Membership.MIN_SESSION_TIMEOUT_MS);
        Partition leader = initialLeader.replicas.partition("orders", 0);
        assertThat(leader.isLeading()).isFalse();
        cluster.heal();
        cluster.world.advance(3_000);
        assertThat(append(initialLeader, -1)).isCompleted();
        assertThat(state(initialLeader).leader()).isEqualTo(initialLeader.id);
    }

    @Test
    void theLeaseOfAPausedLeaderExpires() {
        initialLeader.hang();
        cluster.world.advance(3 * Membership.MIN_SESSION_TIMEOUT_MS);
        assertThat(state(follower()).leader()).isNotEqualTo(initialLeader.id);
        assertThat(initialLeader.replicas.partition("orders", 0).isLeading()).as("even before it has read the new metadata").isFalse();
        initialLeader.resume();
        cluster.world.advance(2_000);
        assertThat(initialLeader.replicas.led("orders", 0)).isNull();
    }

    @Test
    void anEarlierHeartbeatDoesNotShortenTheLease() {
        LeaderLease lease = new LeaderLease(cluster.world);
        long earlierNanos = cluster.world.nanoTime();
        cluster.world.advance(2 * Membership.MIN_SESSION_TIMEOUT_MS);
        lease.renew(cluster.world.nanoTime());
        lease.renew(earlierNanos);
        assertThat(lease.isFresh()).isTrue();
    }
}
