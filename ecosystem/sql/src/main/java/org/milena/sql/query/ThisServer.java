package org.milena.sql.query;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.milena.sql.common.Directories;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.common.Threads;
import org.milena.sql.process.Engine;
import org.milena.sql.store.Candidate;
import org.milena.sql.store.QueryStore;
import org.milena.sql.store.StatusWriter;
import org.milena.sql.store.StoreState;

/**
 * This server's part in running the persistent queries. A checkpoint directory has an id, which each query records before it first starts. A server
 * with another directory stays out of the election, because it could only run the queries from the beginning and duplicate their output.
 */
public final class ThisServer implements Candidate {

    private final URI url;
    private final SqlSettings settings;
    private final Access access;
    private final Engine engine;
    private final QueryStore store;
    private final Threads threads;
    private String storage;
    private volatile boolean lacksCheckpoints;
    private volatile QueryRunner runner;

    public ThisServer(URI url, SqlSettings settings, Access access, Engine engine, QueryStore store, Threads threads) {
        this.url = url;
        this.settings = settings;
        this.access = access;
        this.engine = engine;
        this.store = store;
        this.threads = threads;
    }

    public String name() {
        return url.getAuthority();
    }

    public boolean isActive() {
        QueryRunner current = runner;
        return current != null && current.isActive();
    }

    /** Whether this is the active server, and all its queries have logins that end with them. */
    boolean runsWithBoundLogins() {
        QueryRunner current = runner;
        return current != null && current.isActive() && current.hasOnlyBoundLogins();
    }

    public boolean lacksCheckpoints() {
        return lacksCheckpoints;
    }

    /** Includes the URL, so that a copy of the data directory is another server. */
    @Override
    public String serverId() throws IOException {
        String identity = Directories.identity(settings.directory().resolve("server.id")) + url;
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public boolean isEligible(StoreState state) throws IOException {
        if (storage == null || lacksCheckpoints) { // the operator may mount or restore the directory meanwhile
            storage = Directories.identity(Directories.createPrivate(settings.checkpointDirectory()).resolve("storage.id"));
        }
        lacksCheckpoints = !state.isStoredIn(storage);
        return !lacksCheckpoints;
    }

    @Override
    public Term begin(StatusWriter writer) throws IOException {
        Lease lease = new Lease(settings.sharesCheckpoints() && !settings.externalFlink());
        runner = new QueryRunner(new QueryRunner.Context(name(), serverId(), storage, settings, access, engine, lease), store, writer, threads);
        return runner;
    }
}
