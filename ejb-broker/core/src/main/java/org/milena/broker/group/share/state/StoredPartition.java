package org.milena.broker.group.share.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.broker.group.share.state.ShareStateRecord.Acknowledgement;
import org.milena.broker.group.share.state.ShareStateRecord.AcknowledgementValue;
import org.milena.broker.group.share.state.ShareStateRecord.Page;
import org.milena.broker.group.share.state.ShareStateRecord.PageValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;

/**
 * What the log holds about one share-partition. Its state is the last snapshot, merged with its pages and with the committed
 * acknowledgements of the same state epoch. These are kept until their tombstones, because a snapshot that follows a commit marker in the log may
 * have been built before the marker was replayed, and because compaction may leave no snapshot before them.
 */
final class StoredPartition {

    /** A snapshot with more ranges than this moves them to pages, if the leader allows that. */
    static final int SNAPSHOT_RANGES = 256;

    private record Committed(long stateEpoch, List<StateRange> ranges) {
    }

    private final ShareKey key;
    private final Map<Long, AcknowledgementValue> pendingByProducer = new HashMap<>();
    private final Map<Long, Committed> committedByProducer = new HashMap<>();
    private SnapshotValue snapshot;
    private Progress progress;
    /** The pages of the highest page epoch that has any. Compaction may leave them before their snapshot. */
    private StatePages newestPages = StatePages.NONE;
    private long newestPageEpoch;
    /** The keys of the pages of earlier page epochs, which await their tombstones. */
    private final Set<Long> outdatedPages = new HashSet<>(0);

    StoredPartition(ShareKey key) {
        this.key = key;
    }

    // ---- replay

    void replay(Snapshot record) {
        snapshot = record.value();
        if (snapshot == null) {
            progress = null;
            return;
        }
        List<StateRange> committed = committedByProducer.values().stream().filter(each -> each.stateEpoch == snapshot.stateEpoch())
                .flatMap(each -> each.ranges.stream()).toList();
        progress = committed.isEmpty() ? snapshotProgress() : snapshotProgress().merge(0, committed);
    }

    void replay(Acknowledgement record) {
        if (record.value() == null) {
            pendingByProducer.remove(record.producerId());
            committedByProducer.remove(record.producerId());
        } else {
            pendingByProducer.put(record.producerId(), record.value());
        }
    }

    void replay(Page record) {
        PageValue value = record.value();
        if (value != null && value.pageEpoch() > newestPageEpoch) {
            outdatedPages.addAll(newestPages.byOffset().keySet());
            newestPages = StatePages.NONE;
            newestPageEpoch = value.pageEpoch();
        }
        boolean outdated = value != null && value.pageEpoch() < newestPageEpoch;
        newestPages = newestPages.with(record.firstOffset(), value == null || outdated ? null : value.page());
        if (outdated) {
            outdatedPages.add(record.firstOffset());
        } else {
            outdatedPages.remove(record.firstOffset());
        }
    }

    void endTransaction(long producerId, boolean commit) {
        AcknowledgementValue ended = pendingByProducer.remove(producerId);
        if (ended == null || !commit) {
            return;
        }
        List<StateRange> finished = Stream.concat(ended.carried().stream(), ended.ranges().stream())
                .map(range -> StateRange.finished(range.firstOffset(), range.lastOffset())).toList();
        committedByProducer.put(producerId, new Committed(ended.stateEpoch(), finished));
        if (snapshot != null && snapshot.stateEpoch() == ended.stateEpoch()) {
            progress = progress.merge(0, finished);
        }
    }

    // ---- queries

    ShareKey key() {
        return key;
    }

    /** Null if the share-partition is not initialized. */
    SnapshotValue snapshot() {
        return snapshot;
    }

    /** Null if the share-partition is not initialized. */
    Progress progress() {
        return progress;
    }

    StatePages pages() {
        return snapshot != null && snapshot.pageEpoch() == newestPageEpoch ? newestPages : StatePages.NONE;
    }

    /** The progress, merged with what the pages hold about the given offsets. */
    Progress progressOf(List<StateRange> offsets) {
        return withPages(progress, offsets);
    }

    private Progress withPages(Progress unpaged, List<StateRange> offsets) {
        StatePages pages = pages();
        return pages.isEmpty() ? unpaged
                : unpaged.merge(0, offsets.stream().flatMap(range -> pages.between(range.firstOffset(), range.lastOffset() + 1).stream()).toList());
    }

    /** The offset after the last one that has any state. */
    long endOffset() {
        long attemptEnd = snapshot.attempt() == null ? 0 : snapshot.attempt().lastOffset() + 1;
        long end = Math.max(Math.max(progress.endOffset(), pages().endOffset()), attemptEnd);
        return pending().stream().mapToLong(range -> range.lastOffset() + 1).reduce(end, Math::max);
    }

    /** A live view that must not be changed. */
    Map<Long, AcknowledgementValue> pendingByProducer() {
        return pendingByProducer;
    }

    boolean isEmpty() {
        return snapshot == null && pendingByProducer.isEmpty() && committedByProducer.isEmpty() && newestPages.isEmpty()
                && outdatedPages.isEmpty();
    }

    /** Without the pages. */
    ShareState state() {
        return snapshot == null ? ShareState.UNINITIALIZED : state(snapshot.stateEpoch(), snapshot.logEpoch(), progress);
    }

    ShareState state(long stateEpoch, int logEpoch, Progress with) {
        return new ShareState(stateEpoch, logEpoch, with.startOffset(), with.ranges(), pending(), StatePages.NONE,
                snapshot == null ? 0 : snapshot.skipped(), attemptIn(stateEpoch));
    }

    /** In a new state epoch, its offsets may belong to other records. */
    private DeadLetterAttempt attemptIn(long stateEpoch) {
        return snapshot != null && snapshot.stateEpoch() == stateEpoch ? snapshot.attempt() : null;
    }

    List<PendingRange> pending() {
        List<PendingRange> all = new ArrayList<>();
        pendingByProducer.forEach((producerId, value) -> value.ranges().forEach(range ->
                all.add(new PendingRange(range.firstOffset(), range.lastOffset(), range.deliveryCount(), producerId))));
        all.sort(Comparator.comparingLong(PendingRange::firstOffset));
        return all;
    }

    /** The offsets whose commit only the producer's acknowledgement record proves. */
    List<StateRange> missingFromSnapshot(long producerId) {
        Committed committed = committedByProducer.get(producerId);
        if (committed == null || committed.stateEpoch != snapshot.stateEpoch()) {
            return List.of();
        }
        Progress stored = withPages(snapshotProgress(), committed.ranges);
        return committed.ranges.stream().filter(range -> !stored.hasFinishedAll(range)).toList();
    }

    private Progress snapshotProgress() {
        return new Progress(snapshot.startOffset(), snapshot.ranges());
    }

    // ---- records

    Snapshot snapshotRecord(long stateEpoch, int leaderEpoch, int logEpoch, Progress with) {
        return snapshotRecord(stateEpoch, leaderEpoch, logEpoch, with, snapshot.skipped(), attemptIn(stateEpoch));
    }

    private Snapshot snapshotRecord(long stateEpoch, int leaderEpoch, int logEpoch, Progress with, long skipped, DeadLetterAttempt attempt) {
        return new Snapshot(key, new SnapshotValue(stateEpoch, leaderEpoch, logEpoch, with.startOffset(), with.ranges(), snapshot.topicPartitions(),
                snapshot.pageEpoch(), skipped, attempt));
    }

    /** The records of a leader's write, which may be appended in parts: pages take over ranges before the snapshot drops them. */
    List<ShareStateRecord> updateRecords(int leaderEpoch, StateUpdate update) {
        Progress merged = progress.merge(update.startOffset(), update.changes());
        boolean movesRanges = update.mayPage() && merged.ranges().size() > SNAPSHOT_RANGES;
        DeadLetterAttempt attempt = DeadLetterAttempt.newer(unlessFinished(snapshot.attempt(), merged), unlessFinished(update.attempt(), merged));
        if (!movesRanges && merged.equals(progress) && update.skipped() <= snapshot.skipped() && Objects.equals(attempt, snapshot.attempt())) {
            return List.of();
        }
        List<ShareStateRecord> records = new ArrayList<>(1);
        PageRewrite rewrite = pageRewrite(records);
        if (movesRanges) {
            rewrite.add(merged.ranges());
        }
        records.add(snapshotRecord(snapshot.stateEpoch(), leaderEpoch, leaderEpoch, movesRanges ? Progress.at(merged.startOffset()) : merged,
                Math.max(snapshot.skipped(), update.skipped()), attempt));
        rewrite.dropBelow(merged.startOffset());
        return records;
    }

    /** The records of an attempt are finished together. */
    private DeadLetterAttempt unlessFinished(DeadLetterAttempt attempt, Progress unpaged) {
        List<StateRange> first = attempt == null ? List.of() : attempt.ranges().subList(0, 1);
        return attempt == null || withPages(unpaged, first).hasFinishedAny(first.get(0)) ? null : attempt;
    }

    PageRewrite pageRewrite(List<ShareStateRecord> records) {
        return new PageRewrite(key, snapshot.pageEpoch(), pages(), records);
    }

    /** The first snapshot of a state epoch. An existing state keeps its partition count. */
    Snapshot startRecord(long stateEpoch, int leaderEpoch, long startOffset, int topicPartitions) {
        return new Snapshot(key, new SnapshotValue(stateEpoch, leaderEpoch, leaderEpoch, startOffset, List.of(),
                snapshot == null ? topicPartitions : snapshot.topicPartitions(), stateEpoch, 0, null));
    }

    /**
     * Adds a snapshot with the committed acknowledgements, and then their tombstones. A producer with a pending acknowledgement gets none, because
     * that record has the same key. Pages that a reset has left behind get their tombstones too.
     */
    void addCheckpoint(List<ShareStateRecord> records) {
        if (snapshot != null && !progress.equals(snapshotProgress())) {
            records.add(snapshotRecord(snapshot.stateEpoch(), snapshot.leaderEpoch(), snapshot.logEpoch(), progress));
        }
        committedByProducer.keySet().stream().filter(producerId -> !pendingByProducer.containsKey(producerId))
                .forEach(producerId -> records.add(new Acknowledgement(key, producerId, null)));
        addPageTombstones(records, pages() != newestPages);
    }

    private void addPageTombstones(List<ShareStateRecord> records, boolean all) {
        Stream.concat(outdatedPages.stream(), all ? newestPages.byOffset().keySet().stream() : Stream.empty())
                .forEach(firstOffset -> records.add(new Page(key, firstOffset, null)));
    }

    /** The snapshot goes first: if only a part of the records is appended, no state remains that lacks acknowledgements. */
    void addTombstones(List<ShareStateRecord> records) {
        if (snapshot != null) {
            records.add(new Snapshot(key, null));
        }
        Stream.concat(committedByProducer.keySet().stream(), pendingByProducer.keySet().stream()).distinct()
                .forEach(producerId -> records.add(new Acknowledgement(key, producerId, null)));
        addPageTombstones(records, true);
    }
}
