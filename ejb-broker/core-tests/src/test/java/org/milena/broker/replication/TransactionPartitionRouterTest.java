package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Tests how transaction markers are sent to a partition that another broker leads. */
class TransactionPartitionRouterTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int PARTITIONS = 10;

    private record Sent(int broker, List<WritableTxnMarker> markers, CompletableFuture<ApiMessage> response) {

        /** Completes the request with one error per marker. The last error also applies to all remaining markers. */
        void respond(Errors... errors) {
            List<WritableTxnMarkerResult> results = new ArrayList<>();
            for (WritableTxnMarker marker : markers) {
                Errors error = errors[Math.min(results.size(), errors.length - 1)];
                results.add(new WritableTxnMarkerResult().setProducerId(marker.producerId()).setTopics(
                        List.of(new WritableTxnMarkerTopicResult().setName("orders").setPartitions(List.of(new WritableTxnMarkerPartitionResult()
                                .setErrorCode(error.code()))))));
            }
            response.complete(new WriteTxnMarkersResponseData().setMarkers(results));
        }

        List<Long> producers() {
            return markers.stream().map(WritableTxnMarker::producerId).toList();
        }
    }

    private final List<Sent> sent = new ArrayList<>();
    private final InterBrokerSender peers = new InterBrokerSender() {
        @Override
        public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
            sent.add(new Sent(broker, ((WriteTxnMarkersRequestData) request).markers(), new CompletableFuture<>()));
            return sent.get(sent.size() - 1).response;
        }

        @Override
        public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
            throw new AssertionError("No private request is expected");
        }
    };
    private final TopicImage topic =
            new TopicImage(new Uuid(1, 1), "orders", false, IntStream.range(0, PARTITIONS).mapToObj(index ->
                    new PartitionImage(index, 2, 3, List.of(1, 2), List.of(1, 2))).toList(), Map.of(), false);
    private final MetadataImage image =
            new MetadataImage(1, "cluster", 1, List.of(), Map.of("orders", topic), Map.of(topic.id(), topic), Map.of(), Map.of());
    private final TransactionPartitionRouter partitions =
            new TransactionPartitionRouter(1, () -> image, new ReplicaManager(null, AppendGate.OPEN, () -> image), null, null,
            peers);

    private CompletableFuture<Void> write(long producerId, boolean flush) {
        return write(ORDERS, producerId, flush);
    }

    private CompletableFuture<Void> write(TopicPartition partition, long producerId, boolean flush) {
        return partitions.write(partition, producerId, (short) 4, 5, true, (short) 2, flush);
    }

    @Test
    void aMarkerIsSentToTheLeaderAndCompletesWithItsResponse() {
        CompletableFuture<Void> written = write(7, true);
        assertThat(sent.get(0).broker).isEqualTo(2);
        assertThat(TransactionPartitionRouter.requiresFlush(sent.get(0).markers.get(0))).isTrue();
        assertThat(written).isNotDone();
        sent.get(0).respond(Errors.NONE);
        assertThat(written).isCompleted();
        CompletableFuture<Void> late = write(7, false);
        assertThat(TransactionPartitionRouter.requiresFlush(sent.get(1).markers.get(0))).isFalse();
        sent.get(1).respond(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(late).isCompletedExceptionally().failsWithin(0, TimeUnit.SECONDS).withThrowableThat()
                .withCauseInstanceOf(InvalidProducerEpochException.class);
    }

    @Test
    void anUnknownTopicAtTheLeaderIsRetriable() {
        CompletableFuture<Void> written = write(7, false);
        sent.get(0).respond(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(written).failsWithin(0, TimeUnit.SECONDS).withThrowableThat().withCauseInstanceOf(NotLeaderOrFollowerException.class);
    }

    @Test
    void aProducersMarkersAreSentInOrder() {
        write(7, false);
        CompletableFuture<Void> second = write(7, false);
        CompletableFuture<Void> other = write(8, false);
        assertThat(sent).hasSize(1);
        sent.get(0).respond(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(sent).hasSize(2);
        assertThat(sent.get(1).producers()).containsExactly(7L, 8L);
        sent.get(1).respond(Errors.NONE, Errors.INVALID_PRODUCER_EPOCH);
        assertThat(second).isCompleted();
        assertThat(other).as("each marker gets its own error").isCompletedExceptionally();
    }

    @Test
    void markersQueuedBehindInFlightRequestsAreBatched() {
        List<CompletableFuture<Void>> written = new ArrayList<>();
        for (int producer = 0; producer < 100; producer++) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                written.add(write(new TopicPartition("orders", partition), producer, false));
            }
        }
        assertThat(sent).as("requests in flight").hasSize(MarkerRequests.MAX_IN_FLIGHT);
        for (int next = 0; next < sent.size(); next++) {
            sent.get(next).respond(Errors.NONE);
        }
        assertThat(written).allSatisfy(each -> assertThat(each).isCompleted());
        assertThat(sent.size()).as("requests for 1000 markers").isLessThanOrEqualTo(2 * MarkerRequests.MAX_IN_FLIGHT);
    }

    @Test
    void anUnresponsivePartitionDoesNotBlockOthers() {
        CompletableFuture<Void> stuck = write(7, false);
        for (int producer = 0; producer < 20; producer++) {
            write(producer, false);
            CompletableFuture<Void> other = write(new TopicPartition("orders", 1), producer, false);
            sent.get(sent.size() - 1).respond(Errors.NONE);
            assertThat(other).isCompleted();
        }
        assertThat(stuck).isNotDone();
    }

    @Test
    void allMarkersFailWhenTheBrokerDisconnects() {
        List<CompletableFuture<Void>> written = List.of(write(7, false), write(8, false), write(9, false));
        for (int next = 0; next < sent.size(); next++) {
            sent.get(next).response.completeExceptionally(new DisconnectException("gone"));
        }
        assertThat(written).allSatisfy(each -> assertThat(each).failsWithin(0, TimeUnit.SECONDS).withThrowableThat()
                .withCauseInstanceOf(DisconnectException.class));
    }
}
