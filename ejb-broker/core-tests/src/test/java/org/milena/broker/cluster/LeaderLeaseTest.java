package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.CoordinatorPartitions;
import org.milena.broker.replication.Partition;

/** What a leader does that can't reach the metadata database: whether it goes on depends on whether others may have replaced it. */
class LeaderLeaseTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private SimNode first;

    @BeforeEach
    void create() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 3));
        cluster.nodes.stream().filter(node -> node.image().controllerId() == node.id).findAny().orElseThrow().topics.createTopics(request);
        cluster.world.advance(1_000);
        first = cluster.node(state(cluster.nodes.get(0)).leader());
        assertThat(append(first, -1)).isCompleted();
    }

    private static PartitionImage state(SimNode seenBy) {
        return seenBy.image().topic("orders").partitions().get(0);
    }

    private SimNode other() {
        return cluster.node(first.id % 3 + 1);
    }

    private static ByteBuffer record() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord("a".getBytes(StandardCharsets.UTF_8))).buffer();
    }

    /** With what has become of it a little later. */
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

    /** As a consumer. */
    private Errors fetch(long offset) {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1000).setSessionEpoch(-1);
        request.topics().add(new FetchTopic().setTopicId(first.image().topic("orders").id())
                .setPartitions(List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1000))));
        CompletableFuture<ApiMessage> answer = first.ask(request);
        cluster.world.advance(10);
        return Errors.forCode(((FetchResponseData) answer.join()).responses().get(0).partitions().get(0).errorCode());
    }

    @Test
    void oneThatWasReplacedSendsItsClientsAway() {
        first.cutFromStore(true);
        cluster.world.advance(Membership.SESSION_MS + 1_000);
        CompletableFuture<Void> waiting = append(first, -1);
        cluster.world.advance(Membership.SESSION_MS);
        assertThat(state(other()).leader()).as("others have elected another").isNotEqualTo(first.id);
        assertThat(state(first).leader()).as("and it does not know").isEqualTo(first.id);
        assertThatThrownBy(() -> append(first, 1)).isInstanceOf(NotLeaderOrFollowerException.class).hasMessage("This broker may no longer be the "
                + "leader of orders-0 (epoch " + state(first).leaderEpoch() + "): it reaches neither its followers nor the metadata database");
        assertThat(waiting).as("nobody waits there for longer").isCompletedExceptionally();
        assertThat(fetch(0)).as("what was committed can be read").isEqualTo(Errors.NONE);
        assertThat(fetch(1)).as("a consumer that waits for more").isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(fetch(1_000)).as("a consumer whose group has read further at the new leader").isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        int epoch = state(first).leaderEpoch();
        CoordinatorPartitions coordinated = new CoordinatorPartitions(first.replicas, "orders");
        assertThat(coordinated.confirms(0, epoch)).isFalse();
        CompletableFuture<Throwable> refused = new CompletableFuture<>();
        coordinated.append(0, epoch, record(), (offset, error) -> refused.complete(error));
        cluster.world.advance(10);
        assertThat(refused).as("the coordinator keeps what it has, and waits")
                .isCompletedWithValueMatching(NotEnoughReplicasException.class::isInstance);
        first.cutFromStore(false);
        cluster.world.advance(2_000);
        assertThat(first.replicas.led("orders", 0)).isNull();
        assertThat(append(cluster.node(state(first).leader()), -1)).isCompleted();
        assertThat(first.log(ORDERS).logEndOffset()).as("it follows").isEqualTo(other().log(ORDERS).logEndOffset());
    }

    @Test
    void allGoOnWhileNobodyReachesTheDatabase() {
        cluster.nodes.forEach(node -> node.cutFromStore(true));
        for (int minute = 0; minute < 5; minute++) {
            cluster.world.advance(60_000);
            assertThat(append(first, 1)).isCompleted();
            assertThat(append(first, -1)).isCompleted();
            assertThat(new CoordinatorPartitions(first.replicas, "orders").confirms(0, state(first).leaderEpoch())).isTrue();
        }
        other().kill();
        cluster.world.advance(60_000);
        assertThat(append(first, 1)).as("the third still follows").isCompleted();
    }

    @Test
    void anOffsetBeyondTheLogEndIsOutOfRangeOnlyWhileTheLeadersMetadataIsCurrent() {
        assertThat(fetch(1_000)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        cluster.nodes.forEach(node -> node.cutFromStore(true));
        cluster.world.advance(2 * Membership.SESSION_MS);
        assertThat(fetch(1)).as("followers keep the lease").isEqualTo(Errors.NONE);
        assertThat(fetch(1_000)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        cluster.nodes.forEach(node -> node.cutFromStore(false));
        cluster.world.advance(2_000);
        assertThat(fetch(1_000)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void oneThatNobodyFollowsGoesOnWhenAFollowerIsHeardOfAgain() {
        cluster.nodes.forEach(node -> node.cutFromStore(true));
        cluster.nodes.stream().filter(node -> node != first).forEach(node -> cluster.cut(node.id, first.id));
        cluster.world.advance(2 * Membership.SESSION_MS);
        Partition leader = first.replicas.partition("orders", 0);
        assertThat(leader.isLeading()).isFalse();
        cluster.heal();
        cluster.world.advance(3_000);
        assertThat(append(first, -1)).isCompleted();
        assertThat(state(first).leader()).isEqualTo(first.id);
    }

    @Test
    void oneThatHungForLongTakesNothingBeforeItKnowsWhoLeads() {
        first.hang();
        cluster.world.advance(3 * Membership.SESSION_MS);
        assertThat(state(other()).leader()).isNotEqualTo(first.id);
        assertThat(first.replicas.partition("orders", 0).isLeading()).as("it has not looked yet").isFalse();
        first.goOn();
        cluster.world.advance(2_000);
        assertThat(first.replicas.led("orders", 0)).isNull();
    }
}
