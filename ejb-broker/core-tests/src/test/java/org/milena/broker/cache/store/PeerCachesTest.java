package org.milena.broker.cache.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.cache.RemoteChunksFixture.MIB;
import static org.milena.broker.cache.RemoteChunksFixture.TOPIC;
import static org.milena.broker.cache.RemoteChunksFixture.bytes;
import static org.milena.broker.cache.RemoteChunksFixture.key;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.cache.MapStore;
import org.milena.broker.cache.RemoteChunks.Key;
import org.milena.broker.cache.RemoteChunksFixture;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.testing.ManualTime;
import org.milena.protocol.message.FetchCachedChunkRequestData;
import org.milena.protocol.message.FetchCachedChunkResponseData;

/** Tests how brokers load remote chunks from each other's segment caches, on a fake network. Brokers 1, 2 and 3 are the partition's replicas. */
class PeerCachesTest {

    private static final int TIMEOUT_MS = 250;
    private static final Key KEY = key(1, 700_000);

    private final ManualTime time = new ManualTime();
    private final Map<Integer, RemoteChunksFixture> brokers = new HashMap<>();
    /** What the network does with the responses of a broker. By default it delivers them at once. */
    private final Map<Integer, Function<FetchCachedChunkResponseData, CompletableFuture<FetchCachedChunkResponseData>>> faults = new HashMap<>();
    private final List<Integer> receivers = new ArrayList<>();
    private final InterBrokerSender network = new InterBrokerSender() {
        @Override
        public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
            throw new AssertionError(api);
        }

        @Override
        public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
            receivers.add(broker);
            FetchCachedChunkResponseData response = CachedChunkApi.respond(broker(broker).cache, (FetchCachedChunkRequestData) request);
            return faults.getOrDefault(broker, CompletableFuture::completedFuture).apply(response).thenApply(ApiMessage.class::cast);
        }
    };

    private void start(int count, int timeoutMs) {
        List<Integer> replicas = List.of(1, 2, 3);
        TopicImage topic = new TopicImage(TOPIC, "orders", false, List.of(new PartitionImage(0, 1, 0, replicas, replicas)), Map.of(), false);
        MetadataImage image = new MetadataImage(1, "cluster", 1,
                IntStream.rangeClosed(1, count).mapToObj(id -> new BrokerImage(id, "localhost", id, null)).toList(),
                Map.of("orders", topic), Map.of(TOPIC, topic), Map.of(), Map.of());
        for (int id = 1; id <= count; id++) {
            brokers.put(id, new RemoteChunksFixture(16 * MIB, false, new MapStore()));
            broker(id).cache.setPeers(new PeerCaches(id, network, () -> image, time, time, timeoutMs));
        }
    }

    private RemoteChunksFixture broker(int id) {
        return brokers.get(id);
    }

    @Test
    void aChunkComesFromTheBrokerThatHasItEvenIfAnotherHangs() {
        start(4, TIMEOUT_MS);
        broker(4).load(KEY);
        faults.put(2, response -> new CompletableFuture<>());
        broker(1).assertReadable(broker(1).load(KEY));
        assertThat(broker(1).downloads()).isZero();
        assertThat(broker(1).cache.counters().remoteReceivedBytes()).isEqualTo(broker(4).cache.counters().remoteSentBytes()).isEqualTo(KEY.length());
        assertThat(broker(4).cache.counters().remoteServedBytes()).isZero();
    }

    @Test
    void aHungBrokerDelaysOneLoadAndIsThenSkippedForAWhile() {
        start(3, TIMEOUT_MS);
        faults.put(2, response -> new CompletableFuture<>());
        CompletableFuture<Void> load = broker(1).startLoad(KEY);
        time.advance(TIMEOUT_MS - 1);
        assertThat(load).isNotDone();
        time.advance(1);
        assertThat(load).isCompleted();

        receivers.clear();
        broker(1).load(key(2, 10));
        assertThat(receivers).containsExactly(3);
        faults.clear();
        time.advance(PeerCaches.SKIP_MS);
        broker(1).load(broker(2).load(key(3, 10)));
        assertThat(broker(1).downloads()).isEqualTo(2);
    }

    @Test
    void aDeadBrokerDelaysNoLoad() {
        start(3, TIMEOUT_MS);
        faults.put(2, response -> CompletableFuture.failedFuture(DisconnectException.INSTANCE));
        faults.put(3, response -> {
            throw new IllegalStateException("closed");
        });
        broker(1).assertReadable(broker(1).load(KEY));
        assertThat(broker(1).downloads()).isOne();
    }

    @Test
    void aTransferThatTricklesIsAbandoned() {
        start(3, TIMEOUT_MS);
        broker(2).load(KEY);
        faults.put(2, response -> {
            CompletableFuture<FetchCachedChunkResponseData> late = new CompletableFuture<>();
            time.schedule(TIMEOUT_MS - 1, () -> late.complete(response));
            return late;
        });
        CompletableFuture<Void> load = broker(1).startLoad(KEY);
        IntStream.range(0, 3).forEach(response -> time.advance(TIMEOUT_MS - 1));
        assertThat(load).isCompleted();
        assertThat(broker(1).downloads()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"flipped, false", "short, false", "evicted, true"})
    void theBucketReplacesAChunkThatDoesNotArriveIntact(String fault, boolean isAskedAgain) {
        start(3, TIMEOUT_MS);
        broker(2).load(KEY);
        faults.put(2, response -> {
            ByteBuffer part = CachedChunkApi.part(response);
            if (part != null && part.hasRemaining()) {
                response.setBytes(switch (fault) {
                    case "flipped" -> part.put(5, (byte) ~part.get(5));
                    case "short" -> part.limit(5);
                    default -> null;
                });
            }
            return CompletableFuture.completedFuture(response);
        });
        broker(1).assertReadable(broker(1).load(KEY));
        assertThat(broker(1).downloads()).isOne();
        assertThat(broker(1).cache.counters().remoteReceivedBytes()).isZero();
        receivers.clear();
        broker(1).load(key(2, 10));
        assertThat(receivers.contains(2)).isEqualTo(isAskedAgain);
    }

    @Test
    void aBrokerDoesNotWaitForTheDownloadOfAnother() {
        start(3, TIMEOUT_MS);
        CompletableFuture<byte[]> download = new CompletableFuture<>();
        CompletableFuture<Void> other = broker(2).chunks.load(KEY, () -> download);
        broker(1).assertReadable(broker(1).load(KEY));
        download.complete(bytes(KEY));
        assertThat(other).isCompleted();
    }

    @Test
    void aFormerReplicaIsFoundInALargeClusterWithBoundedProbes() {
        start(20, TIMEOUT_MS);
        for (int id = 0; id < 10; id++) {
            Key key = broker(20).load(key(id, 10));
            receivers.clear();
            broker(1).load(key);
            assertThat(receivers.stream().distinct()).contains(2, 3).hasSize(PeerCaches.MAX_PROBES);
        }
        assertThat(broker(1).downloads()).as("the downloads until the 17 other brokers have been probed, six at a time").isEqualTo(2);
    }

    @Test
    @Proves("milena.segment.cache.peer.timeout.ms")
    void aTimeoutOfZeroUsesNoOtherBroker() {
        start(3, 0);
        broker(1).load(broker(2).load(KEY));
        assertThat(receivers).isEmpty();
        assertThat(broker(1).downloads()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"-1, 1", "0, -1", "699999, 2", "2147483647, 2", "0, 300000"})
    void aPartOutsideTheChunkOrAboveTheLimitIsRefused(int from, int length) {
        start(3, TIMEOUT_MS);
        FetchCachedChunkResponseData response = CachedChunkApi.respond(broker(1).cache, CachedChunkApi.request(broker(1).load(KEY), from, length));
        assertThatThrownBy(() -> CachedChunkApi.part(response)).isInstanceOf(InvalidRequestException.class);
    }
}
