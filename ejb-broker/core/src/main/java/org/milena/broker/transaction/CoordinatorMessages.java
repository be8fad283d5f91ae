package org.milena.broker.transaction;

import static org.milena.protocol.schema.CoordinatorSchemas.ACTION;
import static org.milena.protocol.schema.CoordinatorSchemas.CODE;
import static org.milena.protocol.schema.CoordinatorSchemas.ERROR;
import static org.milena.protocol.schema.CoordinatorSchemas.ID;
import static org.milena.protocol.schema.CoordinatorSchemas.PARTITIONS;
import static org.milena.protocol.schema.CoordinatorSchemas.PRODUCER_IDS;
import static org.milena.protocol.schema.CoordinatorSchemas.REQUEST;
import static org.milena.protocol.schema.CoordinatorSchemas.RESPONSE;
import static org.milena.protocol.schema.CoordinatorSchemas.TRANSACTIONS;
import static org.milena.protocol.schema.CoordinatorSchemas.VALUE;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;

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
    static Struct request(Action action, Collection<Integer> partitions, Set<Long> producerIds, List<TransactionRecord> transactions) {
        Struct request = new Struct(REQUEST).set(ACTION.name, (byte) action.ordinal()).set(PARTITIONS.name, partitions.toArray())
                .set(PRODUCER_IDS.name, producerIds.toArray());
        return request.set(TRANSACTIONS.name, write(request, transactions));
    }

    private static Object[] write(Struct message, List<TransactionRecord> transactions) {
        return transactions.stream().map(each -> message.instance(TRANSACTIONS.name).set(ID.name, each.transactionalId())
                .set(VALUE.name, ByteBuffer.wrap(each.encodeValue()))).toArray();
    }

    static Action action(Struct request) {
        return Action.values()[(Byte) request.get(ACTION.name)];
    }

    static List<Integer> partitions(Struct request) {
        return Arrays.stream(request.getArray(PARTITIONS.name)).map(each -> (Integer) each).toList();
    }

    static Set<Long> producerIds(Struct request) {
        Set<Long> ids = new HashSet<>();
        Arrays.stream(request.getArray(PRODUCER_IDS.name)).forEach(each -> ids.add((Long) each));
        return ids;
    }

    /** Reads the transactions of a request or a response. */
    static List<TransactionRecord> transactions(Struct message) {
        return Arrays.stream(message.getArray(TRANSACTIONS.name)).map(each -> (Struct) each)
                .map(each -> new TransactionRecord(each.getString(ID.name),
                TransactionLogCodec.decodeValue(each.getString(ID.name), each.getBytes(VALUE.name)))).toList();
    }

    /** A response that has only an error code. */
    public static Struct response(Errors error) {
        return new Struct(RESPONSE).set(ERROR.name, error.code()).set(CODE.name, XaAnswer.OK.code()).set(TRANSACTIONS.name, new Object[0]);
    }

    /** A successful response to a query. */
    static Struct response(List<TransactionRecord> found) {
        Struct response = response(Errors.NONE);
        return response.set(TRANSACTIONS.name, write(response, found));
    }

    /** The response to an action on one transaction. The XA result can be a refusal although the error code is NONE. */
    static Struct response(XaAnswer answer) {
        return response(Errors.NONE).set(CODE.name, answer.code());
    }

    static Errors error(Struct response) {
        return Errors.forCode(response.getShort(ERROR.name));
    }

    static XaAnswer xaAnswer(Struct response) {
        return XaAnswer.forCode(response.getInt(CODE.name));
    }
}
