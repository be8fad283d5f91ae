package org.milena.connector.spi;

import java.util.List;

/** Sends records to one topic, in the caller's JTA transaction. Thread-safe. */
public interface Channel {

    /** The topic, after config overrides. */
    String topic();

    /** Does not throw for a failed send. The transaction is then marked for rollback. */
    Receipt send(List<Outgoing> records);

    /** Likewise, but within a transaction the records are appended at its commit, and the receipt has no positions. Since 0.6. */
    default Receipt sendOnCommit(List<Outgoing> records) {
        return send(records);
    }
}
