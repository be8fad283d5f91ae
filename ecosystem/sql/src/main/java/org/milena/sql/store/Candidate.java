package org.milena.sql.store;

import java.io.IOException;

/** This server as a candidate for the active server. The store's thread makes all calls. */
public interface Candidate {

    /** Stays the same over restarts, and differs between servers. */
    String serverId() throws IOException;

    /** Whether this server could run the stored queries. */
    boolean isEligible(StoreState state) throws IOException;

    /** Starts running the queries in the background. The term owns the writer. */
    Term begin(StatusWriter writer) throws IOException;

    /** One period as the active server. */
    interface Term extends AutoCloseable {

        /** Whether the term has ended by itself, because its writer was fenced or failed. */
        boolean hasEnded();

        /** Returns when no query runs on this server. */
        @Override
        void close();
    }
}
