package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.Result;

/**
 * Decides whether an XA branch can be committed, and flushes everything that the vote rests on (rules 13). Methods may be called from any thread and
 * never block. A future fails if the client has to retry.
 */
final class BranchVotes {

    /** What is stored if the vote is yes, and when. */
    enum Kind {
        /** The vote, once the records are flushed. */
        AFTER_FLUSH,
        /** The vote, while the records are being flushed (decision 101). */
        EARLY,
        /** The commit, once the records are flushed. */
        ONE_PHASE
    }

    private static final System.Logger LOG = System.getLogger(BranchCoordinator.class.getName());

    private final TransactionCoordinator coordinator;
    private final TransactionDurability durability;
    private final Predicate<String> isBeingDeleted;
    private final BiFunction<BranchRequest, CompletableFuture<XaAnswer>, CompletableFuture<XaAnswer>> flushed;

    /** @param flushed delays a result until the branch's state is on disk */
    BranchVotes(TransactionCoordinator coordinator, TransactionDurability durability, Predicate<String> isBeingDeleted,
                BiFunction<BranchRequest, CompletableFuture<XaAnswer>, CompletableFuture<XaAnswer>> flushed) {
        this.coordinator = coordinator;
        this.durability = durability;
        this.isBeingDeleted = isBeingDeleted;
        this.flushed = flushed;
    }

    CompletableFuture<XaAnswer> cast(BranchRequest request, Set<BranchContent> acknowledged, Kind kind) {
        Object voter = new Object();
        return coordinator.write(request.transactionalId(), shard -> Result.of(shard.ballot(voter, request, kind == Kind.ONE_PHASE)))
                .thenCompose(ballot -> cast(ballot, acknowledged, kind))
                .whenComplete((answer, error) -> coordinator.closeBallot(request.transactionalId(), voter));
    }

    private CompletableFuture<XaAnswer> cast(ShardBranches.Ballot ballot, Set<BranchContent> acknowledged, Kind kind) {
        BranchRequest request = ballot.request();
        TransactionMetadata seen = ballot.seen();
        if (ballot.answer() != null) {
            return flushed.apply(request, CompletableFuture.completedFuture(ballot.answer()));
        }
        if (ballot.inherited()) {
            return flushed.apply(request, undo(request, seen, "it began before its coordinator was last loaded"));
        }
        CompletableFuture<Void> secured = secure(seen, acknowledged);
        if (seen.isInDoubt()) {
            return confirm(request, flushed.apply(request, CompletableFuture.completedFuture(XaAnswer.OK)), secured);
        }
        if (kind == Kind.EARLY && !secured.isDone() && seen.partitions().size() == partitions(acknowledged)) {
            return confirm(request, flushed.apply(request, store(request, seen, kind)), secured);
        }
        Kind stored = kind == Kind.EARLY ? Kind.AFTER_FLUSH : kind;
        return flushed.apply(request, after(secured, () -> store(request, seen, stored), why -> undo(request, seen, why)));
    }

    /** An early vote must list every partition of the branch, because {@link #checkEarlyVote} knows only those. */
    private static int partitions(Set<BranchContent> acknowledged) {
        int withRecords = (int) acknowledged.stream().filter(BranchContent.Records.class::isInstance).count();
        return withRecords < acknowledged.size() ? withRecords + 1 : withRecords;
    }

    /**
     * Whether an operator may commit the branch: OK, unless it has an early vote without all its records. It has one batch in each partition, so it
     * is complete if its transaction is open in all of them.
     */
    CompletableFuture<XaAnswer> checkEarlyVote(BranchRequest request) {
        CompletableFuture<XaAnswer> ok = CompletableFuture.completedFuture(XaAnswer.OK);
        return coordinator.write(request.transactionalId(), shard -> Result.of(shard.earlyVote(request)))
                .thenCompose(early -> early.map(seen -> confirm(request, ok, secure(seen, Set.of()))).orElse(ok));
    }

    /** The coordinator does not roll an incomplete branch back, because it cannot know that no other request has received the vote. */
    private CompletableFuture<XaAnswer> confirm(BranchRequest request, CompletableFuture<XaAnswer> vote, CompletableFuture<Void> secured) {
        return vote.thenCompose(answer -> after(secured, () -> vote, why -> coordinator.write(request.transactionalId(), shard -> {
            if (shard.earlyVote(request).isEmpty()) {
                throw Errors.CONCURRENT_TRANSACTIONS.exception("The branch has been decided meanwhile");
            }
            LOG.log(Level.WARNING, "Branch {0} of {1} (transactional id {2}) cannot be committed and must be rolled back: {3}", request.xid(),
                    request.resourceManager(), request.transactionalId(), why);
            return Result.of(XaAnswer.INCOMPLETE);
        })));
    }

    /** @param ifIncomplete gets the reason why the transaction can no longer be committed */
    private static CompletableFuture<XaAnswer> after(CompletableFuture<Void> secured, Supplier<CompletableFuture<XaAnswer>> ifComplete,
                                                     Function<String, CompletableFuture<XaAnswer>> ifIncomplete) {
        return secured.handle((done, error) -> Errors.maybeUnwrapException(error)).thenCompose(error -> {
            if (error == null) {
                return ifComplete.get();
            }
            if (error instanceof UnknownTopicOrPartitionException || error instanceof InvalidTxnStateException) {
                return ifIncomplete.apply(error.getMessage());
            }
            return CompletableFuture.failedFuture(error);
        });
    }

    /**
     * That the transaction is open need not be on disk before: the vote says it again, and records that got there alone are ended by
     * {@link HangingTransactions}.
     */
    private CompletableFuture<Void> secure(TransactionMetadata seen, Set<BranchContent> acknowledged) {
        if (isBeingDeleted.test(TransactionTopic.NAME) || seen.partitions().stream().anyMatch(partition -> isBeingDeleted.test(partition.topic()))) {
            return CompletableFuture.failedFuture(Errors.CONCURRENT_TRANSACTIONS.exception("A topic of the transaction is being deleted"));
        }
        Set<BranchContent> missing = ConcurrentHashMap.newKeySet();
        missing.addAll(acknowledged);
        return CompletableFuture.allOf(seen.partitions().stream()
                .map(partition -> durability.secure(partition, seen.producerId(), seen.producerEpoch()).thenAccept(missing::removeAll))
                .toArray(CompletableFuture<?>[]::new)).thenAccept(done -> {
                    if (!missing.isEmpty()) {
                        throw new InvalidTxnStateException("Writes that were acknowledged to the client are missing, "
                                + "as can happen after a power failure: "
                                + missing.stream().map(Object::toString).sorted().collect(Collectors.joining(", ")));
                    }
                });
    }

    private CompletableFuture<XaAnswer> store(BranchRequest request, TransactionMetadata seen, Kind kind) {
        return coordinator.withFreshProducerId(fresh ->
                coordinator.write(request.transactionalId(), shard -> shard.vote(request, seen, kind, fresh)));
    }

    private CompletableFuture<XaAnswer> undo(BranchRequest request, TransactionMetadata seen, String why) {
        LOG.log(Level.WARNING, "Branch {0} of {1} (transactional id {2}) cannot be committed and is rolled back: {3}", request.xid(),
                request.resourceManager(), request.transactionalId(), why);
        return coordinator.withFreshProducerId(fresh ->
                coordinator.write(request.transactionalId(), shard -> shard.undo(request, seen, fresh)));
    }
}
