package org.milena.broker.cache.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.cache.PeerChunks;
import org.milena.broker.cache.RemoteChunks.Key;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.message.FetchCachedChunkResponseData;

/**
 * Loads remote chunks from the segment caches of the other brokers. It probes several brokers at once, and copies the chunk from the first that has
 * it. A broker never waits for a download of its own before it responds, so no two brokers wait for each other. A broker that is slow, fails or sends
 * wrong bytes is skipped for a while, and the chunk is then downloaded from the bucket.
 *
 * <p>Thread-safe. No method blocks.
 */
public final class PeerCaches implements PeerChunks {

    static final int MAX_PROBES = 8;
    static final long SKIP_MS = 10_000;
    /** A whole transfer may take the timeout once, and once more for each of these. */
    private static final int BYTES_PER_TIMEOUT = 1 << 20;
    private static final int MAX_PROVIDERS = 1_024;
    private static final Logger LOG = System.getLogger(PeerCaches.class.getName());

    private record Partition(Uuid topicId, int index) {
    }

    private final int brokerId;
    private final InterBrokerSender peers;
    private final Supplier<MetadataImage> metadata;
    private final Timer timer;
    private final BrokerClock clock;
    private final long timeoutMs;
    private final Map<Integer, Long> skippedUntilMs = new ConcurrentHashMap<>();
    /** The broker that last had a chunk of each partition, least recently used first. Guarded by the monitor. */
    private final Map<Partition, Integer> providers = new LinkedHashMap<>(16, 0.75f, true);
    private int rotation;

    /** @param timeoutMs how long to wait for each response; 0 to use no other broker */
    public PeerCaches(int brokerId, InterBrokerSender peers, Supplier<MetadataImage> metadata, Timer timer, BrokerClock clock, long timeoutMs) {
        this.brokerId = brokerId;
        this.peers = peers;
        this.metadata = metadata;
        this.timer = timer;
        this.clock = clock;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public CompletableFuture<byte[]> fetch(Key key) {
        List<Integer> brokers = timeoutMs == 0 ? List.of() : candidates(key);
        if (brokers.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Integer> provider = new CompletableFuture<>();
        AtomicInteger pending = new AtomicInteger(brokers.size());
        for (int broker : brokers) {
            skipOnFailure(broker, request(broker, key, 0, 0)).thenAccept(found -> {
                if (found != null) {
                    provider.complete(broker);
                } else if (pending.decrementAndGet() == 0) {
                    provider.complete(null);
                }
            });
        }
        return provider.thenCompose(broker -> broker == null ? CompletableFuture.completedFuture(null) : transfer(broker, key));
    }

    /**
     * Returns the partition's last provider, its replicas, and as many other live brokers as the limit allows. After a reassignment any broker may
     * have the chunks, so the others take turns until one of them becomes the provider.
     */
    private synchronized List<Integer> candidates(Key key) {
        MetadataImage image = metadata.get();
        long now = clock.monotonicMillis();
        skippedUntilMs.values().removeIf(until -> until <= now);
        List<Integer> usable = image.brokers().stream().map(BrokerImage::id).filter(id -> id != brokerId && !skippedUntilMs.containsKey(id)).toList();
        Set<Integer> likely = new LinkedHashSet<>();
        likely.add(providers.getOrDefault(new Partition(key.topicId(), key.partition()), brokerId));
        TopicImage topic = image.topic(key.topicId());
        if (topic != null && key.partition() < topic.partitions().size()) {
            likely.addAll(topic.partitions().get(key.partition()).replicas());
        }
        likely.retainAll(usable);
        List<Integer> others = new ArrayList<>(usable);
        others.removeAll(likely);
        Collections.rotate(others, -rotation);
        rotation = others.isEmpty() ? 0 : (rotation + Math.max(0, MAX_PROBES - likely.size())) % others.size();
        likely.addAll(others);
        return likely.stream().limit(MAX_PROBES).toList();
    }

    private synchronized void rememberProvider(Key key, int broker) {
        providers.put(new Partition(key.topicId(), key.partition()), broker);
        if (providers.size() > MAX_PROVIDERS) {
            providers.remove(providers.keySet().iterator().next());
        }
    }

    private CompletableFuture<byte[]> transfer(int broker, Key key) {
        rememberProvider(key, broker);
        long deadlineMs = clock.monotonicMillis() + timeoutMs * (1 + key.length() / BYTES_PER_TIMEOUT);
        return skipOnFailure(broker, copyRest(broker, key, ByteBuffer.allocate(key.length()), new CRC32C(), deadlineMs));
    }

    /** Requests one part after another. Completes with null if the other broker evicts the chunk meanwhile. */
    private CompletableFuture<byte[]> copyRest(int broker, Key key, ByteBuffer chunk, CRC32C checksum, long deadlineMs) {
        int length = Math.min(chunk.remaining(), CachedChunkApi.MAX_PART_BYTES);
        return request(broker, key, chunk.position(), length).thenCompose(part -> {
            if (part == null) {
                return CompletableFuture.completedFuture(null);
            }
            boolean isComplete = part.remaining() == length;
            if (isComplete) {
                checksum.update(part.duplicate());
                chunk.put(part);
            }
            if (!isComplete || !chunk.hasRemaining() && (int) checksum.getValue() != key.checksum()) {
                LOG.log(Level.WARNING, "The segment cache of broker {0} has sent damaged bytes for {1}. They are read from the bucket instead. "
                        + "If this recurs, check the memory of both brokers", String.valueOf(broker), key);
                throw new CorruptRecordException("The bytes do not match their checksum");
            }
            if (!chunk.hasRemaining()) {
                return CompletableFuture.completedFuture(chunk.array());
            }
            if (clock.monotonicMillis() > deadlineMs) {
                throw new TimeoutException("The transfer of a chunk is too slow");
            }
            return copyRest(broker, key, chunk, checksum, deadlineMs);
        });
    }

    /** Completes with null if the broker does not have the chunk. */
    private CompletableFuture<ByteBuffer> request(int broker, Key key, int from, int length) {
        return CompletableFuture.completedFuture(CachedChunkApi.request(key, from, length)).thenCompose(request -> {
            CompletableFuture<ByteBuffer> part = peers.send(broker, request, FetchCachedChunkResponseData.class).thenApply(CachedChunkApi::part);
            Timer.Task timeout = timer.schedule(timeoutMs, () -> part.completeExceptionally(new TimeoutException("No response in time")));
            return part.whenComplete((bytes, error) -> timeout.cancel());
        });
    }

    private <T> CompletableFuture<T> skipOnFailure(int broker, CompletableFuture<T> call) {
        return call.exceptionally(error -> {
            if (skippedUntilMs.put(broker, clock.monotonicMillis() + SKIP_MS) == null) {
                LOG.log(Level.DEBUG, () -> "The segment cache of broker " + broker + " is not used for " + SKIP_MS + " ms", error);
            }
            return null;
        });
    }
}
