package org.milena.broker.handler.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidShareSessionEpochException;
import org.milena.broker.share.GroupConfigCache;
import org.milena.broker.share.SharePartition;
import org.milena.protocol.selector.Selector;

/** The share session of one member at this broker: its epoch, the partitions that it fetches, and where it may hold locks. Thread-safe. */
final class ShareSession {

    /** A client may know of partitions before this broker does, but not of arbitrarily many. */
    private static final int MAX_UNKNOWN_PARTITIONS = 1_000;

    /** Identifies a session. */
    record Key(String groupId, String memberId) {
    }

    private final Key key;
    private final GroupConfigCache config;
    private final Map<PartitionId, SessionPartition> partitions = new LinkedHashMap<>();
    /** Includes partitions that the member has forgotten, because it keeps their locks. */
    private final Set<SharePartition> lockedIn = new LinkedHashSet<>();
    private int nextEpoch = 1;
    private int fetches;
    private Runnable latestFetch;
    private volatile boolean closed;
    /** That of the latest fetch, so that it is parsed once. */
    private volatile Selector selector;
    private volatile boolean hasCurrentConfigs;
    /** Changed by {@link ShareSessions} under its lock. */
    private volatile String connectionId;

    ShareSession(Key key, GroupConfigCache config) {
        this.key = key;
        this.config = config;
    }

    Key key() {
        return key;
    }

    String groupId() {
        return key.groupId();
    }

    String memberId() {
        return key.memberId();
    }

    int lockDurationMs() {
        return config.get().recordLockDurationMs();
    }

    String connectionId() {
        return connectionId;
    }

    void setConnectionId(String connectionId) {
        this.connectionId = connectionId;
    }

    Selector selector() {
        return selector;
    }

    void setSelector(Selector selector) {
        this.selector = selector;
    }

    /** Whether its fetches may acquire records. The future is complete unless it is the session's first. */
    CompletableFuture<Boolean> awaitConfigs() {
        return hasCurrentConfigs ? CompletableFuture.completedFuture(true) : config.awaitCurrent().thenApply(current -> {
            hasCurrentConfigs = current;
            return current;
        });
    }

    boolean isClosed() {
        return closed;
    }

    synchronized void advance(int epoch) {
        if (epoch != nextEpoch) {
            throw new InvalidShareSessionEpochException("The share session expects epoch " + nextEpoch + ", not " + epoch);
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /** Adds and removes partitions, and returns all of them. Each fetch begins with the next one, so that none starves. */
    synchronized List<SessionPartition> update(Collection<PartitionId> added, Collection<PartitionId> forgotten, Predicate<PartitionId> exists) {
        int before = partitions.size();
        added.forEach(id -> partitions.computeIfAbsent(id, SessionPartition::new));
        if (partitions.size() > Math.max(before, MAX_UNKNOWN_PARTITIONS)
                && partitions.keySet().stream().filter(exists.negate()).count() > MAX_UNKNOWN_PARTITIONS) {
            partitions.keySet().removeIf(exists.negate());
            throw new InvalidRequestException("A share session cannot have more than " + MAX_UNKNOWN_PARTITIONS + " partitions that do not exist");
        }
        forgotten.forEach(partitions::remove);
        List<SessionPartition> all = new ArrayList<>(partitions.values());
        Collections.rotate(all, -(fetches++ & Integer.MAX_VALUE));
        return all;
    }

    /** Must be called before records are acquired there. */
    synchronized void mayLockIn(SharePartition share) {
        if (lockedIn.add(share) && Integer.bitCount(lockedIn.size()) == 1) {
            lockedIn.removeIf(SharePartition::isClosed);
        }
    }

    /** Releases the member's locks in these partitions. */
    void release(Set<PartitionId> ids) {
        if (ids.isEmpty()) {
            return;
        }
        List<SharePartition> shares;
        synchronized (this) {
            shares = List.copyOf(lockedIn);
        }
        shares.stream().filter(share -> ids.contains(new PartitionId(share.partition().topicId(), share.partition().topicPartition().partition())))
                .forEach(share -> share.releaseAll(memberId()));
    }

    /** @param end has the fetch respond without a further wait */
    synchronized void fetchBegins(Runnable end) {
        latestFetch = end;
    }

    /** Ends the wait of the latest fetch, if it has not responded yet. */
    void endFetch() {
        Runnable end;
        synchronized (this) {
            end = latestFetch;
        }
        if (end != null) {
            end.run();
        }
    }

    /** Closes the session without releasing its locks, and returns where it may have some. */
    List<SharePartition> close() {
        List<SharePartition> shares;
        synchronized (this) {
            closed = true;
            shares = List.copyOf(lockedIn);
        }
        endFetch();
        return shares;
    }

    /** Closes the session and releases its locks. The future completes, never exceptionally, when that is durable or has failed. */
    CompletableFuture<Void> closeAndRelease() {
        return CompletableFuture.allOf(close().stream().map(share -> share.releaseAll(memberId())).toArray(CompletableFuture[]::new))
                .exceptionally(error -> null);
    }
}
