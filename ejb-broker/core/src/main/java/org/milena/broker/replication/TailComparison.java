package org.milena.broker.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchMetadata;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Compares the batches that {@linkplain LogIntegrity#uncomparedFrom no checksum covers after a crash} with those of the other in-sync replicas. A log
 * becomes suspect if all that can read the batches contradict it, since one that has crashed too may be the wrong one. It fetches committed records
 * as a consumer does, so the other brokers may run any release, and leaders and followers are treated alike.
 *
 * <p>One request is in flight for each log directory. Confined to the directory's housekeeping thread, which calls {@link #step} once a second.
 */
public final class TailComparison {

    private static final System.Logger LOG = System.getLogger(TailComparison.class.getName());
    private static final int MAX_BYTES = 1 << 20;
    /** A follower serves only consumers that have a rack. */
    private static final String RACK = "milena-tail-comparison";

    /** How long the others are asked in vain before they count as unable to read the batches. Their copy may be damaged, or in a lost bucket. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** What another replica says of the next batches. */
    private enum Verdict { CONFIRMED, CONTRADICTED, NONE_YET }

    private final ReplicaManager replicas;
    private final InterBrokerSender peers;
    private final LogDirectory directory;
    private final Executor thread;
    /** The logs that this round has not finished with. */
    private final Queue<PartitionLog> round = new ArrayDeque<>();
    /** The time of the first request for a log's next batches, as long as no replica confirms them. */
    private final Map<PartitionLog, Long> askedSince = new HashMap<>();

    public TailComparison(ReplicaManager replicas, InterBrokerSender peers, LogDirectory directory, Executor thread) {
        this.replicas = replicas;
        this.peers = peers;
        this.directory = directory;
        this.thread = thread;
    }

    public void step() {
        if (round.isEmpty()) {
            round.addAll(directory.damage().uncompared());
            askedSince.keySet().retainAll(new HashSet<>(round));
            proceed();
        }
    }

    private void proceed() {
        PartitionLog log = round.peek();
        if (log == null) {
            return;
        }
        CompletableFuture.completedFuture(log).thenCompose(this::compareNext).whenCompleteAsync((verdict, error) -> {
            if (error != null) {
                LOG.log(Level.DEBUG, "The last batches of " + log.topicPartition() + " cannot be compared yet", error);
            }
            if (verdict != Verdict.CONFIRMED) {
                round.remove();
            }
            proceed();
        }, thread);
    }

    /** A replica outside the ISR may still have records that it is about to truncate. */
    private CompletableFuture<Verdict> compareNext(PartitionLog log) {
        LogIntegrity integrity = LogIntegrity.of(log).orElseThrow();
        PartitionImage state = state(log);
        integrity.setOnlyInSync(state != null && state.isr().equals(List.of(replicas.broker())));
        if (state == null || !integrity.isSound() || !state.isr().contains(replicas.broker())) {
            return askNobody(log);
        }
        integrity.setComparedBelow(state.replicas().size() == 1 ? LogIntegrity.ALL_COMPARED
                : Math.max(integrity.uncomparedFrom(), Math.max(log.logStartOffset(), log.localStartOffset())));
        Partition led = replicas.led(log.topicPartition().topic(), log.topicPartition().partition());
        List<Integer> others = led != null ? followersWithNextBatch(led, integrity) : state.isr().stream()
                .filter(broker -> broker != replicas.broker()).sorted(Comparator.comparing(broker -> broker != state.leader())).toList();
        if (others.isEmpty() || integrity.uncomparedFrom() >= log.highWatermark()) {
            return askNobody(log);
        }
        long offset = integrity.uncomparedFrom();
        long now = replicas.clock().nanoTime();
        boolean isOverdue = now - askedSince.computeIfAbsent(log, first -> now) >= PATIENCE_NANOS;
        return ask(log, state.leaderEpoch(), others, EnumSet.noneOf(Verdict.class)).thenApply(verdicts -> {
            if (verdicts.contains(Verdict.CONFIRMED)) {
                restorePatience(log);
                return Verdict.CONFIRMED;
            }
            if (verdicts.contains(Verdict.CONTRADICTED) && (isOverdue || !verdicts.contains(Verdict.NONE_YET))) {
                if (integrity.isSound()) {
                    integrity.suspect("brokers " + others + " have other batches from offset " + offset + " on than it has had since a crash");
                }
                return Verdict.CONTRADICTED;
            }
            if (isOverdue && integrity.confirmedEnd() != LogIntegrity.ALL_COMPARED) {
                LOG.log(Level.WARNING, "Brokers " + others + " cannot read " + log.topicPartition() + " from offset " + offset
                        + " on. Its batches from before the crash are used without a comparison until one of them can");
            }
            integrity.setOnlyReadable(isOverdue);
            return Verdict.NONE_YET;
        });
    }

    private CompletableFuture<Verdict> askNobody(PartitionLog log) {
        restorePatience(log);
        return CompletableFuture.completedFuture(Verdict.NONE_YET);
    }

    private void restorePatience(PartitionLog log) {
        askedSince.remove(log);
        LogIntegrity.of(log).orElseThrow().setOnlyReadable(false);
    }

    /** Skips what all followers have deleted, because a crash can undo a leader's DeleteRecords. */
    private static List<Integer> followersWithNextBatch(Partition leader, LogIntegrity integrity) {
        long low = integrity.uncomparedFrom();
        long high = leader.log().highWatermark();
        if (low >= high || leader.followersAt(high).isEmpty()) {
            return List.of();
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (leader.followersAt(middle).isEmpty()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        integrity.setComparedBelow(low);
        return leader.followersAt(low);
    }

    private PartitionImage state(PartitionLog log) {
        TopicImage topic = replicas.metadata().topic(log.topicId());
        int index = log.topicPartition().partition();
        return topic == null || index >= topic.partitions().size() ? null : topic.partitions().get(index);
    }

    /** Asks one broker after the other, until one confirms the log. */
    private CompletableFuture<Set<Verdict>> ask(PartitionLog log, int leaderEpoch, List<Integer> brokers, Set<Verdict> verdicts) {
        if (brokers.isEmpty() || verdicts.contains(Verdict.CONFIRMED)) {
            return CompletableFuture.completedFuture(verdicts);
        }
        LogIntegrity integrity = LogIntegrity.of(log).orElseThrow();
        long offset = integrity.uncomparedFrom();
        return peers.send(brokers.get(0), ApiKeys.FETCH, ReplicaFetcher.VERSION, request(log, leaderEpoch, offset)).handleAsync((response, error) -> {
            if (error != null) {
                LOG.log(Level.DEBUG, "Broker " + brokers.get(0) + " did not send the last batches of " + log.topicPartition(), error);
            }
            PartitionImage state = state(log);
            boolean isCurrent = error == null && state != null && state.leaderEpoch() == leaderEpoch && integrity.uncomparedFrom() == offset;
            return isCurrent ? compare(log, ((FetchResponseData) response).responses().get(0).partitions().get(0)) : Verdict.NONE_YET;
        }, thread).thenCompose(verdict -> {
            verdicts.add(verdict);
            return ask(log, leaderEpoch, brokers.subList(1, brokers.size()), verdicts);
        });
    }

    private static FetchRequestData request(PartitionLog log, int leaderEpoch, long offset) {
        FetchRequestData.FetchPartition partition = new FetchRequestData.FetchPartition().setPartition(log.topicPartition().partition())
                .setFetchOffset(offset).setCurrentLeaderEpoch(leaderEpoch).setPartitionMaxBytes(MAX_BYTES);
        return new FetchRequestData().setMaxWaitMs(0).setMinBytes(0).setMaxBytes(MAX_BYTES).setSessionEpoch(FetchMetadata.FINAL_EPOCH).setRackId(RACK)
                .setTopics(List.of(new FetchRequestData.FetchTopic().setTopicId(log.topicId()).setPartitions(List.of(partition))));
    }

    private static Verdict compare(PartitionLog log, PartitionData data) {
        LogIntegrity integrity = LogIntegrity.of(log).orElseThrow();
        long offset = integrity.uncomparedFrom();
        if (data.errorCode() != Errors.NONE.code() || !(data.records() instanceof MemoryRecords fetched)) {
            return Verdict.NONE_YET;
        }
        NavigableMap<Long, RecordBatch> theirs = new TreeMap<>();
        fetched.batches().forEach(batch -> theirs.put(batch.lastOffset(), batch));
        if (theirs.isEmpty()) {
            return Verdict.NONE_YET;
        }
        long compared = offset;
        for (RecordBatch own : read(log, offset).batches()) {
            if (own.baseOffset() > theirs.lastKey()) {
                compared = own.baseOffset();
                break;
            }
            if (differ(own, theirs.get(own.lastOffset()), integrity.mayBeCompacted())) {
                return Verdict.CONTRADICTED;
            }
            compared = own.nextOffset();
        }
        integrity.setComparedBelow(compared);
        return compared > offset ? Verdict.CONFIRMED : Verdict.NONE_YET;
    }

    private static MemoryRecords read(PartitionLog log, long offset) {
        LogRead read = log.read(offset, MAX_BYTES, log.highWatermark(), true);
        try {
            ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
            int count = 1;
            while (bytes.hasRemaining() && count > 0) {
                count = read.read(bytes, bytes.position());
            }
            return MemoryRecords.readableRecords(bytes.flip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            read.release();
        }
    }

    /** @param theirs null if the other replica has no batch that ends at the same offset */
    private static boolean differ(RecordBatch own, RecordBatch theirs, boolean mayBeCompacted) {
        if (theirs == null) {
            return !mayBeCompacted;
        }
        if (own.partitionLeaderEpoch() != theirs.partitionLeaderEpoch()) {
            return true;
        }
        return isUncompacted(own) && isUncompacted(theirs) && own.checksum() != theirs.checksum();
    }

    private static boolean isUncompacted(RecordBatch batch) {
        Integer count = batch.countOrNull();
        return count != null && count == batch.nextOffset() - batch.baseOffset() && batch.deleteHorizonMs().isEmpty();
    }
}
