package org.milena.connector.spi;

import java.util.List;

/** Sends records to one topic, in the caller's JTA transaction. Thread-safe. */
public interface Channel {

    /** The topic, after config overrides. */
    String topic();

    /** Does not throw for a failed send. The transaction is then marked for rollback. */
    Receipt send(List<Outgoing> records);
}
