package org.milena.broker.api.access;

import java.time.Instant;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;

/**
 * The JTA transactions in which Milena's branch ended one way while another resource failed to complete the same way. Resource adapters report
 * them, and the {@link AuditTrail} stores them for the whole cluster.
 */
public interface SplitTransactions {

    /**
     * Lists those of the latest 1,000 reports whose Xid, server, source or records match, newest first. Blocks on the metadata database.
     * A user who is limited to some topics or groups sees none.
     *
     * @throws org.milena.broker.api.operation.OperationException if the caller is no user, or the metadata database is unavailable
     */
    Page<Split> list(Caller caller, ListQuery query);

    /**
     * One split transaction. Texts are truncated, and their control characters escaped.
     *
     * @param time       when the split was detected, by the application server's clock
     * @param reportedAt when a broker recorded it
     * @param server     the name of the application server's resource manager
     * @param committed  the outcome of Milena's branch
     * @param source     the bean or listener, or "a sender"
     * @param records    the affected records, such as "orders-3 at offset 17"
     * @param cause      the other resource's failure. It can quote a record, so it is null unless the caller may read all topics
     */
    record Split(Instant time, Instant reportedAt, String server, String xid, boolean committed, String source, String records, String cause) {

        public Split withoutCause() {
            return new Split(time, reportedAt, server, xid, committed, source, records, null);
        }
    }
}
