package org.milena.persistence;

import java.sql.Connection;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;

/**
 * Controls the compaction of an open H2 database's file. For each change, H2 appends new copies of all affected pages. Neither of H2's own ways to
 * reclaim the space is safe here. By default it overwrites obsolete pages after 45 seconds, and a power failure at that time could lose changes that
 * were already synced. Its background compaction requires delayed writes, which Milena must not allow. So this class disables overwriting, and only
 * {@link #compactIfNeeded} reclaims space, with a sync after each step.
 */
final class H2File {

    /** A file up to this size is not worth compacting. */
    private static final long MIN_COMPACT_BYTES = 1 << 20;
    private static final int MAX_COMPACT_MS = 200;

    private final MVStore store;
    private long compactAboveBytes = MIN_COMPACT_BYTES;

    private H2File(MVStore store) {
        this.store = store;
        store.setRetentionTime(Integer.MAX_VALUE); // disables overwriting
    }

    /** Returns null unless the connection belongs to a database that has a file and runs in this process. */
    static H2File of(Connection connection) {
        return connection instanceof JdbcConnection h2 && h2.getSession() instanceof SessionLocal session && session.getDatabase().isPersistent()
            ? new H2File(session.getDatabase().getStore().getMvStore()) : null;
    }

    /** Called after each change. Compacts the file once it has grown to twice its size after the last compaction. */
    void compactIfNeeded() {
        if (store.getFileStore().size() <= compactAboveBytes) {
            return;
        }
        try {
            store.compactFile(MAX_COMPACT_MS);
        } finally {
            store.setRetentionTime(Integer.MAX_VALUE); // compactFile changes the retention time
        }
        compactAboveBytes = Math.max(MIN_COMPACT_BYTES, 2 * store.getFileStore().size());
    }
}
