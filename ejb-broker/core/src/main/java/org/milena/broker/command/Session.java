package org.milena.broker.command;

import java.io.PrintWriter;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.Platform;
import org.milena.broker.platform.Resources;

/** What the commands share during one run. Closing it closes the bucket. */
final class Session implements AutoCloseable {

    private final Installation installation;
    private final Platform platform;
    private final PrintWriter out;
    private final RestoreContext context;
    private final Retries retries;
    private final Resources resources = new Resources();
    private ObjectStore store;

    Session(Installation installation, Platform platform, LogCleaner.Sleeper sleeper, PrintWriter out, PrintWriter err) {
        this.installation = installation;
        this.platform = platform;
        this.out = out;
        Progress progress = new Progress(out, platform.clock());
        context = new RestoreContext(installation.config(), platform.disk(), platform.clock(), sleeper, progress);
        retries = new Retries(context, progress, err);
    }

    Installation installation() {
        return installation;
    }

    BrokerConfig config() {
        return installation.config();
    }

    Platform platform() {
        return platform;
    }

    RestoreContext context() {
        return context;
    }

    Retries retries() {
        return retries;
    }

    void print(String line) {
        out.println(line);
    }

    /**
     * Makes the first request, which the caller retries.
     *
     * @param clusterId null for the only cluster in the bucket
     */
    PointFinder openBucket(String clusterId) {
        if (!ObjectStoreKeys.isSet(config())) {
            throw new BackupException(ObjectStoreKeys.URL + " is not set. Put the bucket's configs into "
                    + config().dataDir().resolve("milena.properties"));
        }
        if (store == null) {
            ObjectStoreKeys.checkCredentials(config());
            store = platform.openObjectStore(config(), resources);
        }
        return PointFinder.open(store, clusterId);
    }

    @Override
    public void close() {
        resources.close();
    }
}
