package org.milena.broker.transaction;

import static org.milena.broker.transaction.TransactionMetadata.EPOCH_BUMP;
import static org.milena.broker.transaction.TransactionMetadata.NO_EPOCH;
import static org.milena.broker.transaction.TransactionMetadata.NO_PRODUCER_ID;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

/**
 * The state machine of one transactional id: what a request makes of its state. Pure functions of committed state; one that
 * returns the state it was given asks for no record: the answer is that all is done already. They throw the error that the
 * request is answered with, or {@link ProducerIdNeeded}.
 */
final class Transitions {

    private Transitions() {
    }

    /** The new producer id that was fetched beforehand ({@link TransactionMetadata#NO_PRODUCER_ID}: none) is needed, and is not there. */
    static final class ProducerIdNeeded extends RuntimeException {
        private static final long serialVersionUID = 1;
        private static final ProducerIdNeeded INSTANCE = new ProducerIdNeeded();

        private ProducerIdNeeded() {
            super("A new producer id is needed", null, false, false);
        }
    }

    /**
     * InitProducerId. An open transaction is aborted first: the state is then {@link TransactionState#PREPARE_ABORT}, and the client is
     * to come again.
     *
     * @param current         null for an id that is not known
     * @param expectedId      what the producer thinks it is (KIP-360), or -1
     * @param expectedEpoch   likewise
     * @param heardOf         the latest epoch that partitions know of its producer id, which a power cut may have taken from the state; or -1
     * @param freshProducerId -1 for none
     */
    static TransactionMetadata initialise(TransactionMetadata current, int timeoutMs, long expectedId, short expectedEpoch,
                                          short heardOf, long freshProducerId, long nowMs) {
        if (current == null) {
            TransactionMetadata created = TransactionMetadata.created(needed(freshProducerId), timeoutMs, nowMs);
            return created.initialised(created.producerId(), (short) 0, NO_EPOCH, timeoutMs, nowMs);
        }
        boolean resuming = expectedId != NO_PRODUCER_ID;
        if (resuming && current.restored()) {
            throw Errors.PRODUCER_FENCED.exception();
        }
        if (isOthers(current)) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception();
        }
        // A retry whose first attempt used up the epochs of the producer id before names that one.
        if (resuming && expectedId != current.producerId()
                && !(expectedId == current.previousProducerId() && TransactionMetadata.isExhausted(expectedEpoch))) {
            throw Errors.PRODUCER_FENCED.exception();
        }
        if (current.state() == TransactionState.ONGOING) {
            return fence(current, freshProducerId, nowMs);
        }
        if (current.restored()) {
            return current.initialisedAfterRestore(needed(freshProducerId), timeoutMs, nowMs);
        }
        short epoch = current.producerEpoch();
        short last = (short) Math.max(epoch, heardOf);
        if (TransactionMetadata.isExhausted(last) && (!resuming || expectedEpoch == epoch)) {
            return current.initialised(needed(freshProducerId), (short) 0, resuming ? epoch : NO_EPOCH, timeoutMs, nowMs);
        }
        if (resuming && expectedEpoch != epoch) {
            if (expectedEpoch != current.lastProducerEpoch()) {
                throw Errors.PRODUCER_FENCED.exception();
            }
            // The answer to the first attempt was lost. Nobody else has come since: that would have made the last epoch -1.
            return current.initialisedAgain(timeoutMs, nowMs);
        }
        return current.initialised(current.producerId(), (short) (last + 1), resuming ? epoch : NO_EPOCH, timeoutMs, nowMs);
    }

    /** AddPartitionsToTxn, AddOffsetsToTxn, and the first records of a partition (transaction version 2). */
    static TransactionMetadata addPartitions(TransactionMetadata current, long producerId, short epoch, Set<TopicPartition> partitions,
                                             short transactionVersion, long nowMs) {
        check(verify(current, producerId, epoch));
        if (current.state() == TransactionState.ONGOING && current.partitions().containsAll(partitions)) {
            return current;
        }
        return current.withPartitions(partitions, transactionVersion, nowMs);
    }

    /** May this producer write in its transaction? NONE, or why not. */
    static Errors verify(TransactionMetadata current, long producerId, short epoch) {
        Errors error = holder(current, producerId, epoch);
        return error == Errors.NONE && isOthers(current) ? Errors.CONCURRENT_TRANSACTIONS : error;
    }

    /** Does this producer hold the id? NONE, or why not. */
    private static Errors holder(TransactionMetadata current, long producerId, short epoch) {
        if (current == null) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        if (current.restored()) {
            return Errors.PRODUCER_FENCED;
        }
        if (isNext(current, producerId)) {
            return Errors.CONCURRENT_TRANSACTIONS;
        }
        if (current.producerId() != producerId) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        return current.producerEpoch() == epoch ? Errors.NONE : Errors.PRODUCER_FENCED;
    }

    /** The answer to the decision told the client its next producer id; the markers are not written yet. */
    private static boolean isNext(TransactionMetadata current, long producerId) {
        return current.state().isDecided() && current.nextProducerId() == producerId;
    }

    /**
     * Refuses AddPartitionsToTxn from a producer that does not hold the id. Kafka asks that before it looks at what is on its way: who is fenced must
     * not be told to come again.
     */
    static void checkHolder(TransactionMetadata current, long producerId, short epoch) {
        check(holder(current, producerId, epoch));
    }

    /** The same for EndTxn, which with transaction version 2 may be repeated from the epoch before. */
    static void checkEnding(TransactionMetadata current, long producerId, short epoch, short transactionVersion) {
        if (transactionVersion < EPOCH_BUMP || current == null || current.restored() || !isRepeated(current, producerId, epoch)) {
            check(holder(current, producerId, epoch));
        }
    }

    /** The markers of a decision are on their way, or only a transaction manager may go on with this id (rules 15). */
    private static boolean isOthers(TransactionMetadata current) {
        return current.state().isDecided() || current.isBound();
    }

    /** EndTxn of any version, that passed {@link #checkEnding}. */
    static TransactionMetadata end(TransactionMetadata current, long producerId, short epoch, boolean commit, short transactionVersion,
                                   long freshProducerId, long nowMs) {
        boolean repeated = transactionVersion < EPOCH_BUMP || isRepeated(current, producerId, epoch);
        if (repeated && current.state().isDecided() && current.branch() == null && current.isCommit() != commit) {
            throw opposite(commit, transactionVersion); // to come again would not help
        }
        if (isOthers(current)) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception();
        }
        return transactionVersion >= EPOCH_BUMP ? endWithBump(current, repeated, commit, transactionVersion, freshProducerId, nowMs)
                : endClassic(current, commit, transactionVersion, nowMs);
    }

    private static TransactionMetadata endClassic(TransactionMetadata current, boolean commit, short transactionVersion, long nowMs) {
        return switch (current.state()) {
            case ONGOING -> current.decided(commit, transactionVersion, NO_PRODUCER_ID, nowMs);
            case COMPLETE_COMMIT, COMPLETE_ABORT -> repeated(current, commit, transactionVersion);
            default -> throw Errors.INVALID_TXN_STATE.exception();
        };
    }

    /**
     * Each transaction has its own epoch: the epoch before the current one is that of a retried request, the current one is that of
     * the transaction that begins now, and may be aborted before anything was added to it (KIP-890).
     */
    private static TransactionMetadata endWithBump(TransactionMetadata current, boolean repeated, boolean commit, short transactionVersion,
                                                   long freshProducerId, long nowMs) {
        if (repeated) {
            return repeated(current, commit, transactionVersion);
        }
        if (commit && current.state() != TransactionState.ONGOING) {
            throw Errors.INVALID_TXN_STATE.exception();
        }
        return current.decided(commit, transactionVersion, nextProducerId(current, freshProducerId), nowMs);
    }

    /** The request that made the last decision comes again, which raised the epoch or, when that was the last one, changed the producer id. */
    private static boolean isRepeated(TransactionMetadata current, long producerId, short epoch) {
        boolean ended = current.state().isDecided() || current.state() == TransactionState.COMPLETE_COMMIT || current.state() == TransactionState.COMPLETE_ABORT;
        if (!ended || current.clientTransactionVersion() < EPOCH_BUMP) {
            return false; // the newer epoch is a successor's
        }
        boolean overflown = current.previousProducerId() == producerId && epoch == Short.MAX_VALUE - 1 && current.producerEpoch() == 0;
        return overflown || current.producerId() == producerId && current.producerEpoch() == epoch + 1;
    }

    /** What is done stays done; to ask for the opposite is an error. */
    private static TransactionMetadata repeated(TransactionMetadata current, boolean commit, short transactionVersion) {
        if (current.isCommit() != commit) {
            throw opposite(commit, transactionVersion);
        }
        return current;
    }

    /** A producer repeats only its own decision. So a commit that finds an abort was overtaken by the coordinator's (KAFKA-20785). */
    private static ApiException opposite(boolean commit, short transactionVersion) {
        return (commit && transactionVersion >= EPOCH_BUMP ? Errors.PRODUCER_FENCED : Errors.INVALID_TXN_STATE).exception();
    }

    /** Aborts an open transaction in its producer's place, whose epoch is worth nothing from then on. */
    static TransactionMetadata fence(TransactionMetadata current, long freshProducerId, long nowMs) {
        return current.decided(false, EPOCH_BUMP, nextProducerId(current, freshProducerId), nowMs);
    }

    /**
     * An operator ends a transaction that its coordinator knows.
     *
     * @param epoch of the records that the operator saw
     */
    static TransactionMetadata abort(TransactionMetadata current, long producerId, short epoch, long freshProducerId, long nowMs) {
        if (current == null || current.producerId() != producerId || current.state().isIdle()) {
            return current; // it ended meanwhile
        }
        if (current.branch() != null || current.state() == TransactionState.PREPARE_COMMIT) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception();
        }
        if (current.state() == TransactionState.PREPARE_ABORT) {
            return current;
        }
        if (epoch < current.producerEpoch()) {
            throw Errors.INVALID_PRODUCER_EPOCH.exception();
        }
        return fence(current, freshProducerId, nowMs);
    }

    private static long nextProducerId(TransactionMetadata current, long freshProducerId) {
        return current.isEpochExhausted() ? needed(freshProducerId) : NO_PRODUCER_ID;
    }

    static long needed(long freshProducerId) {
        if (freshProducerId == NO_PRODUCER_ID) {
            throw ProducerIdNeeded.INSTANCE;
        }
        return freshProducerId;
    }

    private static void check(Errors error) {
        if (error != Errors.NONE) {
            throw error.exception();
        }
    }
}
