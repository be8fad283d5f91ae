package org.milena.broker.transaction;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.CoordinateTransactionsRequestData;
import org.milena.protocol.message.CoordinateTransactionsRequestData.EndedTransaction;
import org.milena.protocol.message.CoordinateTransactionsResponseData;
import org.milena.protocol.message.CoordinateTransactionsResponseData.FoundTransaction;

/**
 * Reads and writes the messages of CoordinateTransactions, one of Milena's own inter-broker APIs. A broker sends it to query the transaction
 * coordinator of another broker, or to have that coordinator end a transaction. An XA branch is a transaction that takes part in a two-phase commit.
 */
public final class CoordinatorMessages {

    /** The operation that a request asks for. Its ordinal is sent on the wire, so the order must not change. */
    enum Action {
        /** Lists the XA branches that are in doubt, or heuristically completed and not yet forgotten. */
        LIST_WAITING_BRANCHES,
        /** Lists the XA branches that are being prepared, in doubt, or decided but not yet completed in all partitions. */
        LIST_UNFINISHED_BRANCHES,
        /** Finds the transactional ids that have the given producer ids, or had them last. */
        FIND_OWNERS,
        /** Aborts a producer's open transaction, as a client has requested with WriteTxnMarkers. */
        ABORT,
        /** Aborts a transaction that has lost records in a power failure, and fences its producer. */
        FENCE,
        /** An operator commits or rolls back an XA branch without its transaction manager, or discards the record of such a decision. */
        COMMIT_HEURISTICALLY, ROLL_BACK_HEURISTICALLY, FORGET_HEURISTICALLY,
        /** Like {@link #LIST_UNFINISHED_BRANCHES}, after the receiver has read the controller's deletion marks. Needs feature level 6. */
        LIST_BRANCHES_BEFORE_DELETION
    }

    private CoordinatorMessages() {
    }

    /**
     * @param partitions   the partitions of {@code __transaction_state} to query
     * @param producerIds  the producer ids that {@link Action#FIND_OWNERS} looks up
     * @param transactions the one transaction that the action applies to; empty for a query
     */
    static CoordinateTransactionsRequestData request(Action action, Collection<Integer> partitions, Set<Long> producerIds,
                                                     List<TransactionRecord> transactions) {
        return new CoordinateTransactionsRequestData().setAction((byte) action.ordinal()).setPartitions(List.copyOf(partitions))
                .setProducerIds(List.copyOf(producerIds)).setTransactions(transactions.stream().map(each ->
                        new EndedTransaction().setTransactionalId(each.transactionalId()).setValue(ByteBuffer.wrap(each.encodeValue()))).toList());
    }

    static TransactionRecord transaction(CoordinateTransactionsRequestData request) {
        EndedTransaction ended = request.transactions().get(0);
        return read(ended.transactionalId(), ended.value());
    }

    static List<TransactionRecord> transactions(CoordinateTransactionsResponseData response) {
        return response.transactions().stream().map(each -> read(each.transactionalId(), each.value())).toList();
    }

    private static TransactionRecord read(String transactionalId, ByteBuffer value) {
        return new TransactionRecord(transactionalId, TransactionLogCodec.decodeValue(transactionalId, value.duplicate()));
    }

    /** A response that has only an error code. */
    public static CoordinateTransactionsResponseData response(Errors error) {
        return new CoordinateTransactionsResponseData().setErrorCode(error.code());
    }

    /** A successful response to a query. */
    static CoordinateTransactionsResponseData response(List<TransactionRecord> found) {
        return new CoordinateTransactionsResponseData().setTransactions(found.stream().map(each ->
                new FoundTransaction().setTransactionalId(each.transactionalId()).setValue(ByteBuffer.wrap(each.encodeValue()))).toList());
    }

    /** The response to an action on one transaction. The XA result can be a refusal although the error code is NONE. */
    static CoordinateTransactionsResponseData response(XaAnswer answer) {
        return new CoordinateTransactionsResponseData().setCode(answer.code());
    }
}
