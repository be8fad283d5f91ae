package org.milena.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/**
 * A branch of a distributed transaction, while it is open: a Kafka transaction of its own, which begins with what is first sent in it. What is sent
 * belongs to this branch or fails: once it has ended, nothing can be sent in it (rules 19). Thread-safe; sends are serialised, and another
 * thread may end the branch during a send.
 */
public final class Branch implements BatchOwner {

    /** Learns how a branch has ended, on the thread that ends it. */
    @FunctionalInterface
    public interface Watcher {

        /** @param committed false also if the outcome is unknown */
        void ended(boolean committed);

        /** Follows {@link #ended} if a caller has asked for the rollback, and may make it wait for the effects. */
        default void awaitRollback() {
        }
    }

    private static final System.Logger LOG = System.getLogger(Branch.class.getName());
    private static final AtomicBoolean WARNED_OF_EARLY_APPEND = new AtomicBoolean();

    private final BranchXid xid;
    private final Cluster cluster;
    private final ResourceManager manager;
    private final int timeoutMs;
    private final ReentrantLock sending = new ReentrantLock();
    /** By group. Guarded by {@link #sending}. */
    private final Map<String, Map<TopicIdPartition, GroupOffset>> offsets = new HashMap<>();
    /** Guarded by {@link #sending}. */
    private final OffsetRanges written = new OffsetRanges();
    private final long begunNanos = System.nanoTime();
    /** Written under {@link #sending}. */
    private volatile long throttledNanos;
    /** The requests with offsets or acknowledgements, including the deferred ones once the branch ends. Guarded by {@link #sending}. */
    private int groupWrites;
    /** These three are sent when the branch is prepared. Guarded by {@link #sending}. */
    private final List<DeferredOffsets> deferredOffsets = new ArrayList<>(1);
    private final DeferredRecords deferred = new DeferredRecords();
    private final DeferredAcknowledgements acknowledgements = new DeferredAcknowledgements();
    /** Null once they have been told. Guarded by this. */
    private List<Watcher> watchers = new ArrayList<>(0);
    private TransactionalId id;
    private volatile ProducerIdentity identity;
    private volatile boolean ended;
    private volatile ClientException doom;

    Branch(BranchXid xid, Cluster cluster, ResourceManager manager, int timeoutMs) {
        this.xid = xid;
        this.cluster = cluster;
        this.manager = manager;
        this.timeoutMs = timeoutMs;
    }

    public BranchXid xid() {
        return xid;
    }

    /** As {@link #send(Cluster, List)}, by the client that the branch was begun with. */
    public List<RecordMetadata> send(List<OutboundRecord> records) throws ClientException {
        return send(cluster, records);
    }

    /**
     * Appends at once, within the branch. Records for the same topics that wait for the commit are appended first.
     *
     * @param sender whose limits and patience hold; of the same broker as the branch's client
     * @throws ClientException the branch can only be rolled back now
     */
    public List<RecordMetadata> send(Cluster sender, List<OutboundRecord> records) throws ClientException {
        begin();
        try {
            append(deferred.takeBefore(records));
            return append(sender, records);
        } finally {
            sending.unlock();
        }
    }

    private void append(List<DeferredRecords.Portion> portions) throws ClientException {
        for (DeferredRecords.Portion portion : portions) {
            try {
                new DeferredDelivery(this, portion).send();
                checkUsable();
            } catch (ClientException e) {
                doom(e);
                throw e;
            }
        }
    }

    private List<RecordMetadata> append(Cluster sender, List<OutboundRecord> records) throws ClientException {
        Deadline deadline = Deadline.after(sender.config().deliveryTimeoutMs());
        try {
            List<RecordMetadata> sent = new Delivery(sender, this, deadline).deliver(records);
            checkUsable(); // else it was acknowledged, and is lost with the branch
            onAppended(sent);
            return sent;
        } catch (ClientException e) {
            doom(e);
            throw e;
        } finally {
            onThrottled(deadline);
        }
    }

    /** Called under {@link #sending}. */
    void onAppended(List<RecordMetadata> sent) {
        sent.forEach(record -> written.add(record.topic(), record.partition(), record.offset()));
    }

    /** Called under {@link #sending}, with the deadline of a send that is over. */
    void onThrottled(Deadline deadline) {
        throttledNanos += deadline.throttledNanos();
    }

    /**
     * Makes offsets of a group a part of the branch: they hold once it is committed. The group's coordinator checks the member now, and not when the
     * branch is committed.
     *
     * @throws ClientException the branch can only be rolled back now
     */
    public void sendOffsets(GroupMember member, Map<TopicIdPartition, GroupOffset> committed) throws ClientException {
        begin();
        try {
            new GroupCommit(cluster, this, member, committed).send(deadline());
            checkUsable();
            expect(member, committed);
        } catch (ClientException e) {
            doom(e);
            throw e;
        } finally {
            sending.unlock();
        }
    }

    /** Like {@link #sendOffsets}, when the branch is prepared or committed in one phase. If the group refuses them then, the branch rolls back. */
    public void sendOffsetsOnCommit(GroupMember member, Map<TopicIdPartition, GroupOffset> committed) throws ClientException {
        begin();
        try {
            deferredOffsets.add(new DeferredOffsets(cluster, this, member, committed));
            expect(member, committed);
        } finally {
            sending.unlock();
        }
    }

    private void expect(GroupMember member, Map<TopicIdPartition, GroupOffset> committed) {
        offsets.computeIfAbsent(member.groupId(), group -> new HashMap<>()).putAll(committed);
        groupWrites++;
    }

    /** Why the offsets of {@link #sendOffsetsOnCommit} could not be sent; or null. */
    public ClientException offsetsFailure() {
        sending.lock();
        try {
            return deferredOffsets.stream().map(DeferredOffsets::failure).filter(Objects::nonNull).findFirst().orElse(null);
        } finally {
            sending.unlock();
        }
    }

    /**
     * Makes the acceptance of a share group's records a part of the branch. It is sent only when the branch is prepared or committed in one phase, so
     * that after an earlier rollback the caller still holds the locks. If a lock is lost by then, the branch rolls back.
     *
     * @param backoffMs how long the records stay unavailable if the branch rolls back after the acknowledgement was sent
     */
    public void acknowledge(List<RecordLock> locks, int backoffMs) throws ClientException {
        begin();
        try {
            acknowledgements.add(locks, backoffMs);
        } finally {
            sending.unlock();
        }
    }

    /**
     * Keeps copies of the records, and appends them when the branch is prepared or committed in one phase. The transaction has all its row locks
     * by then, so transactions that change one row append in the order of their commits (decision 96).
     *
     * @throws ClientException also beyond the limit of {@link DeferredRecords}. The branch can only be rolled back now
     */
    public void sendOnCommit(Cluster sender, List<OutboundRecord> records) throws ClientException {
        begin();
        try {
            deferred.addCopies(sender, records);
        } catch (ClientException e) {
            doom(e);
            throw e;
        } finally {
            sending.unlock();
        }
    }

    /**
     * Like {@link #sendOnCommit}, for Jakarta Messaging, whose transactions may have any size: beyond the limit, the records are appended earlier.
     * The caller must not change the record afterwards.
     *
     * @throws ClientException the branch can only be rolled back now
     */
    public void sendLater(Cluster sender, OutboundRecord record) throws ClientException {
        begin();
        try {
            if (deferred.add(sender, record)) {
                warnOfEarlyAppend();
                append(deferred.takeAll());
            }
        } finally {
            sending.unlock();
        }
    }

    private void warnOfEarlyAppend() {
        if (!xid.isLocal() && WARNED_OF_EARLY_APPEND.compareAndSet(false, true)) {
            LOG.log(System.Logger.Level.WARNING, "Transaction " + xid + " has sent more than " + DeferredRecords.MAX_MEBIBYTES + " MiB, so its"
                    + " messages are appended before its commit. They may precede those of a transaction that commits earlier. If that order matters,"
                    + " use smaller transactions. This is logged once");
        }
    }

    /** @throws ClientException if the branch has ended */
    public synchronized void watch(Watcher watcher) throws ClientException {
        checkOpen();
        watchers.add(watcher);
    }

    synchronized boolean isWatched() {
        return watchers != null && !watchers.isEmpty();
    }

    /** Returns those that it has told. Only the first call counts. */
    List<Watcher> tellWatchers(boolean committed) {
        List<Watcher> told;
        synchronized (this) {
            ended = true;
            told = watchers == null ? List.of() : watchers;
            watchers = null;
        }
        for (Watcher watcher : told) {
            watcher.ended(committed);
        }
        return told;
    }

    /** The branch can only be rolled back from here on. */
    public void doom(String why) {
        doom(ClientException.of(why, Errors.INVALID_TXN_STATE));
    }

    /** The first reason counts. */
    void doom(ClientException why) {
        if (doom == null) {
            doom = why;
        }
    }

    /** Why it can only be rolled back; or null. */
    public ClientException doomed() {
        return doom;
    }

    /** Whether it has outlasted its timeout only because its sends waited for a quota. */
    public boolean timedOutByThrottling() {
        long excessNanos = System.nanoTime() - begunNanos - TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        return excessNanos > 0 && excessNanos < throttledNanos;
    }

    private void begin() throws ClientException {
        sending.lock();
        try {
            checkUsable();
        } catch (ClientException e) {
            sending.unlock();
            throw e;
        }
    }

    private void checkUsable() throws ClientException {
        checkOpen();
        if (doom != null) {
            throw ClientException.of("The transaction can only be rolled back: " + doom.getMessage(), Errors.INVALID_TXN_STATE);
        }
    }

    private void checkOpen() throws ClientException {
        if (ended) {
            throw ClientException.of("The transaction has ended", Errors.INVALID_TXN_STATE);
        }
    }

    private Deadline deadline() {
        return Deadline.after(cluster.config().deliveryTimeoutMs());
    }

    // ---- for the resource manager

    /** False once it is being committed or rolled back. */
    public boolean isOpen() {
        return !ended;
    }

    /**
     * Sends what is deferred, after a send that is under way. Nothing is sent afterwards.
     *
     * @return the broker's vote, if the last request has asked for it; otherwise null
     */
    BranchRequests.Result finish(ChainedVote vote) {
        sending.lock();
        try {
            return doom == null && !ended ? sendDeferred(vote) : null;
        } catch (ClientException e) {
            doom(e);
            return null;
        } finally {
            ended = true;
            sending.unlock();
        }
    }

    private BranchRequests.Result sendDeferred(ChainedVote vote) throws ClientException {
        List<DeferredWrite> writes = new ArrayList<>(acknowledgements.writes(cluster, this));
        groupWrites += writes.size();
        writes.addAll(deferredOffsets);
        List<DeferredRecords.Portion> portions = deferred.takeAll();
        boolean fitsChain = writes.size() <= 1 && portions.size() <= 1;
        portions.forEach(portion -> writes.add(new DeferredDelivery(this, portion)));
        if (fitsChain && !writes.isEmpty()) {
            return vote.send(writes);
        }
        for (DeferredWrite write : writes) {
            write.send();
            checkUsable();
        }
        return null;
    }

    /** Nothing is sent any more; a send that is under way fails, by itself or for the broker's fencing. */
    void cut() {
        ended = true;
    }

    /** Names the records that were sent in the branch, for an operator. */
    public String describeRecords() {
        sending.lock();
        try {
            return written.isEmpty() ? "a branch without sent records" : written.toString();
        } finally {
            sending.unlock();
        }
    }

    /** What the broker knows it by; null when nothing was sent. */
    BranchName name() {
        ProducerIdentity known = identity;
        return known == null ? null : new BranchName(id.name(), known.id(), known.epoch(), xid);
    }

    /** What is to be there when the broker votes. Once it is finished. */
    BranchContents contents() {
        return contentsAfter(List.of());
    }

    /** The same, if these writes succeed. */
    BranchContents contentsAfter(List<DeferredWrite> pending) {
        sending.lock();
        try {
            if (identity == null) {
                return BranchContents.NONE;
            }
            ProducerIdentity expected = identity.copy();
            pending.forEach(write -> write.advance(expected));
            Stream<BranchContents.Offset> committed = offsets.entrySet().stream().flatMap(group -> group.getValue().entrySet().stream()
                    .map(each -> new BranchContents.Offset(group.getKey(), each.getKey().topicPartition(), each.getValue().offset())));
            return new BranchContents(expected.sent(), Stream.concat(committed, acknowledgements.contents().stream()).toList(),
                    expected.hasSingleBatches() && groupWrites <= 1);
        } finally {
            sending.unlock();
        }
    }

    /** The broker has ended it: another may take its transactional id. */
    void release() {
        id.endedAfter(identity);
        manager.giveBack(id);
    }

    // ---- for Delivery and GroupCommit

    @Override
    public String transactionalId() {
        return id.name();
    }

    /** As {@link #cut} reads what this writes, and the other way round, either of them sees that the other was first. */
    @Override
    public ProducerIdentity identity(Deadline deadline) throws ClientException {
        if (identity == null) {
            if (id == null) {
                cluster.requireBranches(deadline); // it may not have been there to be asked before
                id = manager.takeId(cluster, deadline);
            }
            identity = id.begin(cluster, timeoutMs, deadline);
        }
        checkOpen();
        return identity;
    }

    /** The branch is lost with it. */
    @Override
    public boolean renewIdentity() {
        return false;
    }
}
