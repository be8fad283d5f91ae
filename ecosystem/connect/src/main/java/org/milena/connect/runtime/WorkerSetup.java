package org.milena.connect.runtime;

import java.net.URI;
import java.util.Map;
import org.milena.service.ClientAccess;

/**
 * What a worker needs to start. The supervisor requests a new one for each attempt.
 *
 * @param cluster how the worker itself reaches the cluster, with the service's own login
 * @param url where other workers reach this worker's REST API, with the context path
 * @param overrides worker configs from the operator, which replace the defaults
 */
public record WorkerSetup(ClientAccess cluster, URI url, Map<String, String> overrides) {
    public WorkerSetup {
        overrides = Map.copyOf(overrides);
    }

    /** Host and port, as in the {@code worker_id} of a status. */
    public String workerId() {
        return url.getRawAuthority();
    }

    @Override
    public String toString() {
        return "worker " + workerId() + " on " + cluster.bootstrapServers();
    }
}
