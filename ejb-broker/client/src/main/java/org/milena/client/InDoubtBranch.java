package org.milena.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.TaggedFields;

/**
 * A prepared XA branch that is in doubt: only its transaction manager or an operator can commit it or roll it back.
 *
 * @param transactionalId the branch's transactional id, which begins with the name of the application server whose transaction manager owns it
 * @param description     the broker's description for an operator, with the Xid, the resource manager and the time at which the branch was prepared
 * @param restored        whether a restore of the cluster has left it in doubt, so that XA recovery does not see it
 */
public record InDoubtBranch(String transactionalId, String description, boolean restored) {

    /** The tag of the field that a Milena broker adds to a ListTransactions entry if the transaction is an XA branch. */
    private static final int DESCRIPTION_TAG = 10_000;
    private static final int RESTORED_TAG = 10_001;

    /** Returns whether the branch belongs to the application server with this name. */
    public boolean belongsTo(String serverName) {
        return serverName != null && transactionalId.startsWith(serverName + ResourceManager.SEPARATOR);
    }

    /**
     * Queries the brokers for the ongoing transaction of a producer.
     *
     * @return the branch, or null if the transaction is not an XA branch or has ended
     * @throws ClientException if a broker cannot list its transactions
     */
    static InDoubtBranch findByProducerId(long producerId, Cluster cluster, Deadline deadline) throws ClientException {
        ListTransactionsRequestData request = new ListTransactionsRequestData().setProducerIdFilters(List.of(producerId))
                .setStateFilters(List.of("Ongoing"));
        for (int brokerId : cluster.nodeIds(deadline)) {
            BrokerConnection broker = cluster.node(brokerId, deadline);
            ListTransactionsResponseData response = (ListTransactionsResponseData) broker.send(ApiKeys.LIST_TRANSACTIONS,
                    broker.version(ApiKeys.LIST_TRANSACTIONS, 0, 2), request).await(deadline);
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE) {
                throw ClientException.of("Transactions cannot be listed: " + error.message(), error);
            }
            for (TransactionState transaction : response.transactionStates()) {
                InDoubtBranch branch = of(transaction);
                if (branch != null) {
                    return branch;
                }
            }
        }
        return null;
    }

    private static InDoubtBranch of(TransactionState transaction) {
        byte[] description = TaggedFields.find(transaction, DESCRIPTION_TAG);
        return description == null ? null : new InDoubtBranch(transaction.transactionalId(), new String(description, StandardCharsets.UTF_8),
                TaggedFields.find(transaction, RESTORED_TAG) != null);
    }
}
