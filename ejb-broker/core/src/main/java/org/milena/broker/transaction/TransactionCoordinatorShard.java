package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.CoordinatorShard;
import org.milena.broker.coordinator.Result;

/**
 * The transactional ids of one partition of {@code __transaction_state}. A request becomes a new {@link TransactionMetadata} by
 * {@link Transitions}, and a record; markers follow a decision once it is committed, the end of a transaction once they are written.
 */
final class TransactionCoordinatorShard implements CoordinatorShard {

    private static final System.Logger LOG = System.getLogger(TransactionCoordinatorShard.class.getName());
    private static final String TIMEOUTS = "timeouts";
    private static final String EXPIRY = "expiry";
    /** One round of expiry changes at most this many ids, so that nobody waits long behind it. */
    private static final int EXPIRY_RECORDS = 1_000;

    private final ShardContext context;
    private final Map<String, TransactionMetadata> transactions = new HashMap<>();
    private final PendingTransitions pending = new PendingTransitions();
    private final MarkerWriter markers;
    /** Open transactions that this life of the shard did not see begin. */
    private final Set<String> inherited = new HashSet<>();
    /** The ids whose last transaction was one of {@link FlushedTransactions}. */
    private final Set<String> afterFlushed = new HashSet<>();
    private final ShardBranches branches;
    private final TransactionAges ages;
    private final RestoredTransactions restored;

    TransactionCoordinatorShard(ShardContext context) {
        this.context = context;
        this.branches = new ShardBranches(context.clock());
        this.ages = new TransactionAges(context.clock());
        this.restored = new RestoredTransactions(context.inheritance());
        this.markers = new MarkerWriter(context.markers(), context.coordinatorEpoch(), context.timer(),
                operation -> context.again().accept(shard -> shard == this ? operation.get() : Result.of(null)), this::complete,
                context.flushState());
    }

    // ---- durable state

    @Override
    public void replay(CoordinatorRecord record) {
        TransactionRecord change = (TransactionRecord) record;
        apply(change);
        ages.onChanged(change.transactionalId(), change.value());
    }

    private void apply(TransactionRecord change) {
        if (change.value() == null || change.value().state() != TransactionState.ONGOING) {
            inherited.remove(change.transactionalId());
        }
        if (change.value() == null) {
            transactions.remove(change.transactionalId());
            afterFlushed.remove(change.transactionalId());
        } else {
            transactions.put(change.transactionalId(), change.value());
        }
        branches.replayed(change.transactionalId(), change.value());
    }

    @Override
    public void beginBatch(int leaderEpoch) {
        restored.beginBatch(leaderEpoch);
    }

    @Override
    public void load(Record record, long producerId) {
        String transactionalId = record.hasKey() ? TransactionLogCodec.decodeKey(record.key()) : null;
        if (transactionalId == null) {
            return;
        }
        TransactionMetadata value = record.hasValue() ? TransactionLogCodec.decodeValue(transactionalId, record.value()) : null;
        if (value != null) {
            context.producerIdSeen().accept(Math.max(value.producerId(), value.nextProducerId()));
            if (value.branch() != null) {
                context.producerIdSeen().accept(value.branch().nextProducerId());
            }
        }
        apply(new TransactionRecord(transactionalId, restored.marked(value)));
    }

    /** The coordinator's own records belong to no transaction. */
    @Override
    public void endTransaction(long producerId, boolean commit) {
    }

    /** What was decided before is carried out now. */
    @Override
    public void loaded() {
        transactions.forEach((id, transaction) -> {
            ages.onLoaded(id, transaction);
            if (transaction.state().isDecided()) {
                startMarkers(id, transaction);
            } else if (transaction.state() == TransactionState.ONGOING && !transaction.isInDoubt()) {
                inherited.add(id);
            }
        });
        schedule(TIMEOUTS, context.config().get().timeoutCheckIntervalMs());
        schedule(EXPIRY, context.config().get().expirationCheckIntervalMs());
    }

    /** Open transactions are aborted like those that time out, which retries until it succeeds. Their producers are fenced meanwhile. */
    @Override
    public List<Supplier<Result<Void>>> afterRestore() {
        List<Supplier<Result<Void>>> operations = new ArrayList<>();
        transactions.forEach((id, transaction) -> {
            if (transaction.restored() && transaction.isInDoubt()) {
                operations.add(() -> change(id, restored.withOriginalOutcome(id, transaction, now()), null));
            } else if (transaction.isInterruptedByRestore()) {
                schedule(TIMEOUTS, 0);
            }
        });
        return operations;
    }

    /** Who waits for a transaction to end comes again, and is told where to go. */
    @Override
    public void unloaded(ApiException error) {
        pending.releaseAll();
    }

    private <T> Result<T> change(String transactionalId, TransactionMetadata to, T answer) {
        TransactionMetadata before = transactions.get(transactionalId);
        if (to == before) {
            return Result.of(answer);
        }
        boolean growth = to.state() == TransactionState.ONGOING && to.branch() == null;
        return Result.of(answer, List.of(new TransactionRecord(transactionalId, to)))
                .whenReplayed(() -> pending.replayed(transactionalId, growth))
                .whenCommitted(() -> committed(transactionalId, to));
    }

    private void committed(String transactionalId, TransactionMetadata to) {
        pending.committed(transactionalId);
        if (to.state().isDecided()) {
            startMarkers(transactionalId, to);
        } else {
            pending.release(transactionalId);
        }
    }

    private void startMarkers(String transactionalId, TransactionMetadata decided) {
        boolean isFlushed = decided.branch() == null && context.isFlushed().test(decided);
        if (isFlushed) {
            afterFlushed.add(transactionalId);
        } else {
            afterFlushed.remove(transactionalId);
        }
        markers.start(transactionalId, decided, isFlushed);
    }

    /**
     * If so, the id's state must be on disk before its next transaction gets records. Without rising epochs, the earlier decision would otherwise be
     * the last one after a power failure, and apply to those records too.
     */
    boolean followsFlushedTransaction(String transactionalId) {
        return afterFlushed.contains(transactionalId);
    }

    // ---- requests; each throws the error it is answered with

    /** @return the state that came of it; decided: the open transaction is aborted, and the client is to come again */
    Result<TransactionMetadata> initialise(String transactionalId, int timeoutMs, long expectedId, short expectedEpoch, long freshProducerId) {
        pending.exclude(transactionalId);
        TransactionMetadata current = transactions.get(transactionalId);
        excludeHanging(current, Set.of());
        short heardOf = current == null ? TransactionMetadata.NO_EPOCH : context.markers().lastEpoch(current.producerId());
        TransactionMetadata to = Transitions.initialise(current, timeoutMs, expectedId, expectedEpoch, heardOf, freshProducerId, now());
        return change(transactionalId, to, to);
    }

    /**
     * What a power cut left open of the producer's transactions is ended first, while the state says how.
     *
     * @throws org.apache.kafka.common.errors.ConcurrentTransactionsException come again
     */
    private void excludeHanging(TransactionMetadata current, Set<TopicPartition> added) {
        if (current == null) {
            return;
        }
        Set<TopicPartition> known = new HashSet<>(current.partitions());
        known.addAll(added);
        if (context.markers().hangs(current.producerId(), known)) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception("A power failure left a transaction of producer " + current.producerId()
                    + " open. The broker is ending it");
        }
    }

    Result<Errors> addPartitions(String transactionalId, long producerId, short epoch, Set<TopicPartition> partitions, short version) {
        TransactionMetadata current = transactions.get(transactionalId);
        Transitions.checkHolder(current, producerId, epoch);
        pending.excludeAllButGrowth(transactionalId);
        excludeHanging(current, partitions);
        return change(transactionalId, Transitions.addPartitions(current, producerId, epoch, partitions, version, now()), Errors.NONE);
    }

    /**
     * Runs {@code action} once the id's last transaction has ended, or soon anyway; not, when it has ended already.
     *
     * @return whether it will run
     */
    boolean awaitsEnd(String transactionalId, Runnable action) {
        TransactionMetadata transaction = transactions.get(transactionalId);
        boolean ending = transaction != null && (transaction.state().isDecided() || !pending.allowsGrowth(transactionalId));
        if (ending) {
            if (!pending.isAwaited(transactionalId)) {
                context.timer().schedule("wait for " + transactionalId, context.config().get().admissionWaitMs(), () -> {
                    pending.release(transactionalId);
                    return Result.of(null);
                });
            }
            pending.await(transactionalId, action);
        }
        return ending;
    }

    /** The answer rests on what may not be committed yet: it must wait for it. */
    Map<TopicPartition, Errors> verify(String transactionalId, long producerId, short epoch, Set<TopicPartition> partitions) {
        TransactionMetadata transaction = transactions.get(transactionalId);
        Errors error = Transitions.verify(transaction, producerId, epoch);
        Map<TopicPartition, Errors> answer = new HashMap<>();
        for (TopicPartition partition : partitions) {
            answer.put(partition, error != Errors.NONE ? error
                    : transaction.partitions().contains(partition) ? Errors.NONE : Errors.TRANSACTION_ABORTABLE);
        }
        return answer;
    }

    /** @return the state in which the client goes on: with transaction version 2, under another epoch or even producer id */
    Result<TransactionMetadata> end(String transactionalId, long producerId, short epoch, boolean commit, short version, long freshProducerId) {
        TransactionMetadata current = transactions.get(transactionalId);
        Transitions.checkEnding(current, producerId, epoch, version);
        pending.exclude(transactionalId);
        if (commit) {
            excludeHanging(current, Set.of());
        }
        TransactionMetadata to = Transitions.end(current, producerId, epoch, commit, version, freshProducerId, now());
        return change(transactionalId, to, to.state().isDecided() ? to.completed(now()) : to);
    }

    /** Appends the id's state unchanged. A coordinator that has been replaced cannot commit that record. */
    Result<Void> rewriteIfIdle(String transactionalId) {
        pending.exclude(transactionalId);
        TransactionMetadata current = transactions.get(transactionalId);
        if (current == null || !current.state().isIdle()) {
            return Result.of(null);
        }
        return Result.of(null, List.of(new TransactionRecord(transactionalId, current)));
    }

    // ---- XA branches

    ShardBranches branches() {
        return branches;
    }

    /**
     * @param voter    see {@link ShardBranches#open}
     * @param onePhase the request is to commit at once
     */
    ShardBranches.Ballot ballot(Object voter, BranchRequest request, boolean onePhase) {
        pending.exclude(request.transactionalId());
        TransactionMetadata current = transactions.get(request.transactionalId());
        BranchTransitions.Step step = onePhase ? BranchTransitions.beginOnePhase(current, request) : BranchTransitions.beginPrepare(current, request);
        return branches.open(voter, new ShardBranches.Ballot(request, current, step.answer(), inherited.contains(request.transactionalId())));
    }

    /** Everything of {@code seen} is on disk, unless the vote is early. If the transaction is another by now, the client is to come again. */
    Result<XaAnswer> vote(BranchRequest request, TransactionMetadata seen, BranchVotes.Kind kind, long freshProducerId) {
        unchanged(request.transactionalId(), seen);
        TransactionMetadata to = kind == BranchVotes.Kind.ONE_PHASE ? BranchTransitions.commitOnePhase(seen, request, freshProducerId, now())
                : BranchTransitions.prepare(seen, request, kind == BranchVotes.Kind.EARLY, freshProducerId, now());
        return change(request.transactionalId(), to, XaAnswer.OK);
    }

    /** The transaction, if the branch is in doubt by an early vote. */
    Optional<TransactionMetadata> earlyVote(BranchRequest request) {
        pending.exclude(request.transactionalId());
        return Optional.ofNullable(transactions.get(request.transactionalId())).filter(each -> BranchTransitions.hasEarlyVote(each, request));
    }

    /** What {@code seen} wrote is not all there: it can only be rolled back. */
    Result<XaAnswer> undo(BranchRequest request, TransactionMetadata seen, long freshProducerId) {
        unchanged(request.transactionalId(), seen);
        return change(request.transactionalId(), Transitions.fence(seen, freshProducerId, now()), XaAnswer.ROLLED_BACK);
    }

    private void unchanged(String transactionalId, TransactionMetadata seen) {
        pending.exclude(transactionalId);
        if (transactions.get(transactionalId) != seen) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception();
        }
    }

    /** @param heuristic by an operator */
    Result<XaAnswer> decide(BranchRequest request, boolean commit, boolean heuristic, long freshProducerId) {
        pending.exclude(request.transactionalId());
        BranchTransitions.Step step = BranchTransitions.decide(transactions.get(request.transactionalId()), request, commit, heuristic,
                freshProducerId, now());
        return change(request.transactionalId(), step.to(), step.answer());
    }

    /** @param operator only what an operator has decided */
    Result<XaAnswer> forget(BranchRequest request, boolean operator) {
        pending.exclude(request.transactionalId());
        BranchTransitions.Step step = BranchTransitions.forget(transactions.get(request.transactionalId()), request, operator, now());
        return change(request.transactionalId(), step.to(), step.answer());
    }

    /** A producer that waits with its next transaction begins it at once, so that one append, and one round to the followers, carries both records. */
    private Result<Void> complete(String transactionalId) {
        TransactionMetadata to = transactions.get(transactionalId).completed(now());
        return change(transactionalId, to, (Void) null).whenReplayed(() -> {
            pending.replayed(transactionalId, true);
            pending.release(transactionalId);
        });
    }

    // ---- time

    private void schedule(String timer, long delayMs) {
        context.timer().schedule(timer, delayMs, timer.equals(TIMEOUTS) ? this::findTimedOut : this::expire);
    }

    private Result<Void> findTimedOut() {
        schedule(TIMEOUTS, context.config().get().timeoutCheckIntervalMs());
        transactions.forEach((id, transaction) -> {
            boolean isOverdue = transaction.isInterruptedByRestore() || ages.isTimedOut(id, transaction);
            if (isOverdue && !pending.contains(id)) {
                context.timedOut().accept(id, transaction);
            }
        });
        branches.reportLongInDoubt();
        return Result.of(null);
    }

    /**
     * Aborts a transaction in its producer's place, which is refused from then on.
     *
     * @param seen the state in which it was found; if it is another by now, nothing happens, and the answer is false
     */
    Result<Boolean> fence(String transactionalId, TransactionMetadata seen, String why, long freshProducerId) {
        if (pending.contains(transactionalId) || !seen.equals(transactions.get(transactionalId))) {
            return Result.of(false);
        }
        TransactionMetadata to = Transitions.fence(seen, freshProducerId, now());
        LOG.log(Level.INFO, "The transaction of {0} (producer {1}, epoch {2,number,#}) is aborted: {3}", transactionalId,
                String.valueOf(seen.producerId()), seen.producerEpoch(), why);
        return change(transactionalId, to, true);
    }

    /**
     * Aborts an open transaction for an operator; where it is being aborted already, there is nothing to do.
     *
     * @throws org.apache.kafka.common.errors.InvalidProducerEpochException the producer went on in a newer epoch
     * @throws org.apache.kafka.common.errors.ConcurrentTransactionsException it is being committed, is a transaction manager's, or is just changing
     */
    Result<Boolean> abort(String transactionalId, long producerId, short epoch, long freshProducerId) {
        pending.exclude(transactionalId);
        TransactionMetadata current = transactions.get(transactionalId);
        TransactionMetadata to = Transitions.abort(current, producerId, epoch, freshProducerId, now());
        if (to != current) {
            LOG.log(Level.WARNING, "An operator aborted the transaction of {0} (producer {1}, epoch {2,number,#}) in {3}", transactionalId,
                    String.valueOf(producerId), current.producerEpoch(), current.partitions());
        }
        return change(transactionalId, to, true);
    }

    private Result<Void> expire() {
        schedule(EXPIRY, context.config().get().expirationCheckIntervalMs());
        List<TransactionRecord> tombstones = new ArrayList<>();
        for (Map.Entry<String, TransactionMetadata> entry : transactions.entrySet()) {
            if (tombstones.size() == EXPIRY_RECORDS) {
                break;
            }
            if (ages.isExpired(entry.getKey(), entry.getValue(), context.config().get().idExpirationMs()) && !pending.contains(entry.getKey())) {
                tombstones.add(new TransactionRecord(entry.getKey(), null));
            }
        }
        if (tombstones.size() == EXPIRY_RECORDS) {
            schedule(EXPIRY, 0);
        }
        return Result.<Void>of(null, tombstones).inParts()
                .whenReplayed(() -> tombstones.forEach(record -> pending.replayed(record.transactionalId(), false)))
                .whenCommitted(() -> tombstones.forEach(record -> {
                    pending.committed(record.transactionalId());
                    pending.release(record.transactionalId());
                }));
    }

    private long now() {
        return context.clock().stampMillis();
    }

    // ---- questions

    /** Null when the id is not known. */
    TransactionMetadata transaction(String transactionalId) {
        return transactions.get(transactionalId);
    }

    void forEach(BiConsumer<String, TransactionMetadata> visitor) {
        transactions.forEach(visitor);
    }

    /** Of the current transaction; once it is decided, those that have no marker yet. */
    Set<TopicPartition> openPartitions(String transactionalId) {
        TransactionMetadata transaction = transactions.get(transactionalId);
        return transaction.state().isDecided() && !pending.contains(transactionalId) ? markers.outstanding(transactionalId)
                : transaction.partitions();
    }
}
