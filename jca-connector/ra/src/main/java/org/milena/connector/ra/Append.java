package org.milena.connector.ra;

import java.util.List;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.Transaction;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/** When a send within a transaction appends its records. One that waits for the commit returns no positions. */
enum Append {
    AT_ONCE,
    ON_COMMIT;

    List<RecordMetadata> to(Branch branch, Cluster sender, List<OutboundRecord> records) throws ClientException {
        if (this == AT_ONCE) {
            return branch.send(sender, records);
        }
        branch.sendOnCommit(sender, records);
        return List.of();
    }

    List<RecordMetadata> to(Transaction transaction, List<OutboundRecord> records) throws ClientException {
        if (this == AT_ONCE) {
            return transaction.send(records);
        }
        transaction.sendOnCommit(records);
        return List.of();
    }
}
