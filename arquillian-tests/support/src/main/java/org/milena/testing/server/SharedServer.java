package org.milena.testing.server;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * One server for all test classes of a JVM that need no restart. It starts on first use and runs until the JVM exits.
 *
 * <p>A test acquires the server in a defined state, whatever earlier tests deployed or configured, and need not clean up. Classes that share a
 * server must not run concurrently.
 */
public final class SharedServer {
    private final Setup setup;
    private AppServer server;
    private Map<Object, Object> config;

    /** Configures the server before its first start. */
    @FunctionalInterface
    public interface Setup {
        void configure(AppServer server) throws IOException;
    }

    public SharedServer(Setup setup) {
        this.setup = setup;
    }

    /** The server without deployments and without Milena's data. */
    public AppServer empty() throws IOException {
        start();
        undeployAllBut(List.of());
        FileTrees.delete(server.data());
        server.config().clear();
        server.config().putAll(config);
        return server;
    }

    /** The server with only Milena's EAR. The broker may have topics, groups and users of earlier tests, so a test uses its own names. */
    public AppServer withMilena() throws IOException {
        start();
        if (AppServer.ear().equals(server.deployments.get(AppServer.EAR_NAME)) && server.config().equals(config)) {
            undeployAllBut(List.of(AppServer.EAR_NAME));
        } else {
            empty().deploy(AppServer.ear());
        }
        return server;
    }

    private void start() throws IOException {
        if (server == null) {
            AppServer created = AppServer.underTest("shared");
            setup.configure(created);
            created.start();
            config = Map.copyOf(created.config());
            server = created;
        }
    }

    /** The latest first, because it may depend on an earlier one. */
    private void undeployAllBut(List<String> kept) throws IOException {
        List<String> names = new ArrayList<>(server.deployments.keySet());
        names.removeAll(kept);
        Collections.reverse(names);
        for (String name : names) {
            server.undeploy(name);
        }
    }
}
