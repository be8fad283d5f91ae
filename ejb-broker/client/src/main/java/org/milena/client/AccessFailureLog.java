package org.milena.client;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs each reason for which a resource manager's XA requests are refused once, until a request succeeds again. Thread-safe. */
final class AccessFailureLog {

    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());
    private static final int MAX_REASONS = 100;

    private final String resourceManager;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    AccessFailureLog(String resourceManager) {
        this.resourceManager = resourceManager;
    }

    void report(ClientException failure) {
        if (reported.size() < MAX_REASONS && reported.add(failure.accessFailure())) {
            LOG.log(Level.WARNING, "XA branches of " + resourceManager + " cannot be prepared, completed or recovered. Prepared ones stay in doubt,"
                    + " and are retried: " + failure.getMessage());
        }
    }

    void ended() {
        if (!reported.isEmpty()) {
            reported.clear();
            LOG.log(Level.INFO, "The broker accepts XA requests of " + resourceManager + " again");
        }
    }
}
