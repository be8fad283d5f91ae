package org.milena.broker.handler.share;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.FencedStateEpochException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.fetch.CopiedRead;
import org.milena.broker.handler.fetch.CopyBudget;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.AcquiredBatches;
import org.milena.broker.share.Acquisition;
import org.milena.broker.share.Fetcher;
import org.milena.broker.share.SharePartition;
import org.milena.broker.time.Timer;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.TaggedFields;

/**
 * The fetching part of a ShareFetch. It passes over the session's partitions and acquires records until the request's limits are reached. If there
 * are none, it waits and passes again. It never waits while it holds records, whatever {@code MinBytes} says, because their locks are running.
 *
 * <p>Threading: runs on the connection's event loop. Partitions of the loop's own log directory are read in place and sent from the file. Those of
 * another directory are copied by its threads, and the response does not wait long for a disk that hangs. Records from remote storage are always
 * copies; see also {@link RemoteObstacles}.
 */
final class ShareFetchOperation {

    private static final Logger LOG = System.getLogger(ShareFetchOperation.class.getName());
    /** The most that one response reads for copies, unless its first batch is larger. */
    private static final int MAX_COPIED_BYTES = 1 << 20;
    private static final long DIRECTORY_TIMEOUT_MS = 1_000;

    /** How long a probe waits for open transactions. A commit returns to its client before its markers are written. */
    private static final long MARKER_WAIT_MS = 250;

    private enum State { READING, WAITING, ENDED }

    private final ShareFetchHandler.Parts parts;
    private final RequestContext context;
    private final ShareFetchRequestData request;
    private final ShareSession session;
    private final Fetcher fetcher;
    private final LeaderLookup lookup;
    private final List<SessionPartition> wanted;
    private final ShareFetchResponse response;
    private final int maxBytes;
    private final long receivedMs;
    /** See {@link PrivateAcknowledgeTypes#PROBE_TAG}. */
    private final boolean probe;
    /** The high watermarks at a probe's first pass, or 0. Transactions that begin later are not waited for. */
    private final long[] probedOffsets;
    private final Runnable wake = this::wake;
    private final AtomicBoolean wakeQueued = new AtomicBoolean();
    /** The share-partition of each wanted partition, as last seen. */
    private final SharePartition[] shares;
    private final List<Delivery> deliveries = new ArrayList<>(1);

    private State state = State.READING;
    private boolean passAgain;
    private volatile boolean expired;
    /** Whether the current pass has left out a partition that may have records. */
    private boolean incomplete;
    /** Whether a probe's current pass has read a partition before the markers or the write that it waits for. */
    private boolean lacksMarkers;
    private Timer.Task markerWait;
    /** Null until a read has needed remote storage in vain. */
    private RemoteObstacles remote;
    private boolean usedBudget;
    private int records;
    private int bytes;
    private Timer.Task timeout;
    private long waitingSinceNanos;

    ShareFetchOperation(ShareFetchHandler.Parts parts, RequestContext context, ShareFetchRequestData request, ShareSession session,
                        Fetcher fetcher, LeaderLookup lookup, List<SessionPartition> wanted, ShareFetchResponse response) {
        this.parts = parts;
        this.context = context;
        this.request = request;
        this.session = session;
        this.fetcher = fetcher;
        this.lookup = lookup;
        this.wanted = wanted;
        this.response = response;
        this.maxBytes = Math.max(1, Math.min(Math.min(request.maxBytes(), parts.maxBytes()), context.quota().maxFetchBytes()));
        this.receivedMs = parts.clock().monotonicMillis();
        this.probe = TaggedFields.has(request, PrivateAcknowledgeTypes.PROBE_TAG);
        this.probedOffsets = probe ? new long[wanted.size()] : null;
        this.shares = new SharePartition[wanted.size()];
        this.expired = request.maxWaitMs() <= 0 || wanted.isEmpty();
    }

    /** @param hasCurrentConfigs if false, the partitions get an error that clients retry */
    void start(boolean hasCurrentConfigs) {
        session.fetchBegins(this::expire);
        context.onClose(this::abandon);
        if (!hasCurrentConfigs) {
            wanted.forEach(each -> response.fail(each.id(),
                    new OffsetNotAvailableException("The group's dead-letter topic is unknown while the metadata database is unavailable")));
            respond();
            return;
        }
        pass(0);
    }

    /** Any thread. */
    private void expire() {
        expired = true;
        wake();
    }

    /** Any thread. */
    private void wake() {
        if (wakeQueued.compareAndSet(false, true)) {
            try {
                context.executor().execute(() -> {
                    wakeQueued.set(false);
                    passSoon();
                });
            } catch (RejectedExecutionException e) {
                LOG.log(Level.DEBUG, "The event loop of a share fetch has stopped");
            }
        }
    }

    private void passSoon() {
        if (state == State.WAITING) {
            state = State.READING;
            incomplete = false;
            lacksMarkers = false;
            pass(0);
        } else {
            passAgain = true;
        }
    }

    /** Continues a pass at this index of the wanted partitions. */
    private void pass(int from) {
        for (int i = from; i < wanted.size() && state == State.READING && !session.isClosed() && records < request.maxRecords()
                && bytes < maxBytes; i++) {
            try {
                if (!read(i)) {
                    return;
                }
            } catch (RuntimeException | Error e) {
                failed(i, e);
            }
        }
        if (state != State.READING) {
            return;
        }
        if (expired || records > 0 || response.hasErrors() || session.isClosed() || probe && !passAgain && !incomplete && !awaitsMarkers()) {
            respond();
        } else {
            await();
        }
    }

    private boolean awaitsMarkers() {
        long leftMs = receivedMs + MARKER_WAIT_MS - parts.clock().monotonicMillis();
        if (leftMs <= 0 || !lacksMarkers) {
            return false;
        }
        if (markerWait != null) {
            markerWait.cancel();
        }
        markerWait = context.schedule(leftMs, wake);
        return true;
    }

    /** Returns false if the pass continues when another log directory has read. */
    private boolean read(int i) {
        SessionPartition entry = wanted.get(i);
        Partition partition = lookup.find(entry.id());
        SharePartition before = shares[i];
        if (before != null && before.isClosed() && !(before.closeReason() instanceof FencedStateEpochException)) {
            throw before.closeReason();
        }
        SessionPartition.Binding binding = entry.bind(parts.partitions(), session, partition);
        SharePartition share = binding.share();
        shares[i] = share;
        if (!binding.isConfirmedOrWait(wake) || entry.isReading()) {
            incomplete = true;
            return true;
        }
        if (probe) { // before the records are looked at, which a marker may make available at any time
            probedOffsets[i] = probedOffsets[i] == 0 ? partition.highWatermark() : probedOffsets[i];
            lacksMarkers |= partition.lastStableOffset() < probedOffsets[i] || share.isSettling();
        }
        if (remote != null) {
            remote.remove(i);
        }
        if (!share.hasRecordsOrWait(fetcher, wake)) {
            return true;
        }
        Acquisition acquisition = new Acquisition(fetcher, request.maxRecords() - records,
                request.shareAcquireMode() == ShareFetchHandler.RECORD_LIMIT);
        if (partition.inContext() && !partition.log().directory().filesScarce()) {
            readInPlace(entry.id(), share, acquisition);
            return true;
        }
        int limit = Math.min(maxBytes, MAX_COPIED_BYTES) - bytes;
        CopyBudget.Share budget = limit > 0 ? takeBudget(limit) : null;
        if (budget != null) {
            readElsewhere(i, acquisition, limit, budget);
        } else {
            incomplete = true;
        }
        return budget == null;
    }

    private CopyBudget.Share takeBudget(int size) {
        usedBudget = true;
        return parts.copies().take(context, size, wake);
    }

    private void readInPlace(PartitionId id, SharePartition share, Acquisition acquisition) {
        AcquiredBatches batches = share.read(acquisition, maxBytes - bytes, bytes == 0);
        if (batches == null) {
            add(null);
            return;
        }
        Delivery delivery = new Delivery(id, share, acquisition, batches);
        CopyBudget.Share budget = batches.isMostlyUnused() || batches.isRemote() ? takeBudget(batches.sizeInBytes()) : null;
        if (budget == null && batches.isRemote()) { // The budget wakes this fetch when it has room.
            delivery.cancel();
            incomplete = true;
        } else {
            add(budget == null ? delivery : copy(delivery, batches, budget));
        }
    }

    /** Returns null, and takes the records back, if the budget has no room for them. */
    private static Delivery copy(Delivery delivery, AcquiredBatches batches, CopyBudget.Share budget) {
        Delivery copied = null;
        try {
            if (budget.settle(batches.sizeInBytes())) {
                LentBytes copy = LentBytes.of(batches.copyAcquired());
                copied = new Delivery(delivery.id(), delivery.share(), delivery.acquisition(), new CopiedRead(batches, copy, budget));
                batches.release();
            }
            return copied;
        } catch (IOException e) {
            throw new KafkaStorageException("Cannot read " + delivery.share() + ": " + e.getMessage(), e);
        } finally {
            if (copied == null) {
                budget.release();
                delivery.cancel();
            }
        }
    }

    private void readElsewhere(int i, Acquisition acquisition, int limit, CopyBudget.Share budget) {
        SessionPartition entry = wanted.get(i);
        SharePartition share = shares[i];
        boolean minOneBatch = bytes == 0;
        Timer.Task patience = context.schedule(DIRECTORY_TIMEOUT_MS, this::respond);
        entry.setReading(true);
        share.partition().executeRead(() -> {
            Delivery delivery = null;
            Throwable error = null;
            try {
                AcquiredBatches batches = share.read(acquisition, limit, minOneBatch);
                delivery = batches == null ? null : copy(new Delivery(entry.id(), share, acquisition, batches), batches, budget);
            } catch (RuntimeException | Error e) {
                error = e;
            }
            if (delivery == null) {
                budget.release();
            }
            entry.setReading(false);
            patience.cancel();
            continueAfter(i, delivery, error);
        });
    }

    private void continueAfter(int i, Delivery delivery, Throwable error) {
        context.executor().execute(() -> {
            if (state == State.ENDED) {
                if (delivery != null) {
                    delivery.cancel();
                }
                return;
            }
            if (error != null) {
                failed(i, error);
            } else {
                add(delivery);
            }
            pass(i + 1);
        });
    }

    /** @param delivery null if another fetch was faster or the log had only markers; the next pass then reads on or waits */
    private void add(Delivery delivery) {
        if (delivery == null) {
            passAgain = true;
        } else {
            deliveries.add(delivery);
            records += delivery.acquisition().count();
            bytes += delivery.batches().sizeInBytes();
        }
    }

    private void failed(int i, Throwable error) {
        if (error instanceof RemoteReadException obstacle) {
            remote = remote == null ? new RemoteObstacles(context, wake, this::expire) : remote;
            remote.add(i, obstacle);
            incomplete = true;
        } else {
            report(i, error);
        }
    }

    private void report(int i, Throwable error) {
        if (!(error instanceof ApiException)) {
            LOG.log(Level.ERROR, "A share fetch of group " + session.groupId() + " from " + wanted.get(i).id() + " failed", error);
        }
        Errors code = response.fail(wanted.get(i).id(), error);
        if (shares[i] != null) {
            parts.metrics().fetchFailed(shares[i].partition().counters(), code.code());
        }
    }

    private void await() {
        state = State.WAITING;
        if (timeout == null) {
            waitingSinceNanos = parts.clock().nanoTime();
            timeout = context.schedule(Math.max(0, receivedMs + request.maxWaitMs() - parts.clock().monotonicMillis()), () -> {
                expired = true;
                passSoon();
            });
        }
        if (passAgain) {
            passAgain = false;
            wake();
        }
    }

    private void respond() {
        if (state == State.ENDED) {
            return;
        }
        if (timeout != null) {
            context.waited(parts.clock().nanoTime() - waitingSinceNanos);
        }
        if (remote != null) { // An empty response to a probe would mean that there are no records.
            remote.forEachFailure(probe && records == 0, this::report);
        }
        if (session.isClosed() || !context.quota().admitFetch(bytes)) {
            cancelDeliveries();
        }
        if (records == 0) {
            reportLockStalls();
        }
        end();
        deliveries.forEach(each -> parts.metrics().fetched(each.share().partition().counters(), each.batches().sizeInBytes()));
        context.reply(response.build(deliveries));
        deliveries.clear();
    }

    private void reportLockStalls() {
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] != null && shares[i].checkLockStall() && fetcher.follows()) {
                response.reportLockLimit(wanted.get(i).id());
            }
        }
    }

    private void abandon() {
        if (state != State.ENDED) {
            cancelDeliveries();
            end();
            context.noReply();
        }
    }

    private void cancelDeliveries() {
        deliveries.forEach(Delivery::cancel);
        deliveries.clear();
    }

    private void end() {
        state = State.ENDED;
        if (timeout != null) {
            timeout.cancel();
        }
        if (markerWait != null) {
            markerWait.cancel();
        }
        if (remote != null) {
            remote.close();
        }
        if (usedBudget) {
            parts.copies().forget(wake);
        }
        for (SharePartition share : shares) {
            if (share != null) {
                share.stopWaiting(wake);
            }
        }
    }
}
