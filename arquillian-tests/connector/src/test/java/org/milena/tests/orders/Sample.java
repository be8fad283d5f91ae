package org.milena.tests.orders;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.Archive;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** The sample's EAR as it is shipped, on a server with a data source for it. Milena's EAR is beside it, unless there is a Milena elsewhere. */
final class Sample {

    /** Its sources. */
    static final Path SOURCES = Path.of(System.getProperty("milena.test.sample"));
    static final Path EAR = SOURCES.resolve("ear/target/order-service.ear");

    private Sample() {
    }

    /**
     * Milena runs elsewhere, and an application that brings no resource adapter is deployed beside the sample.
     *
     * @param bootstrap   where Milena is
     * @param script      defines a connection factory; on WildFly before the stand-alone adapter is deployed, on Payara after it
     * @param application that uses both
     */
    record Remote(String bootstrap, Path script, Archive<?> application) {
    }

    /** @param remote null: Milena is in this server */
    static AppServer server(String label, Remote remote) throws IOException {
        AppServer server = Servers.dedicated(label);
        Byteman.install(server);
        server.jvmOptions().add("-Djboss.tx.node.id=orders");
        if (remote != null) {
            server.jvmOptions().add("-Dmilena.connector.bootstrap.servers=" + remote.bootstrap());
            if (!AppServer.isWildFly()) { // it knows only its host's name
                server.jvmOptions().add("-Dmilena.connector.server.name=orders");
            }
        }
        return server;
    }

    /** Starts the server for the first time, and tells it of the database; returns when the sample answers. */
    static void install(AppServer server, Database database, Remote remote) throws Exception {
        if (database.driver() != null) {
            server.addDriver(database.driver(), database.driver().getFileName().toString());
        }
        server.start();
        server.administer(database.script(server.directory()));
        if (remote == null) {
            server.deploy(AppServer.ear());
        } else {
            if (AppServer.isWildFly()) {
                server.administer(remote.script());
            }
            server.deploy(Servers.RAR);
            if (!AppServer.isWildFly()) {
                server.administer(remote.script());
            }
            Servers.deploy(server, remote.application());
        }
        server.deploy(EAR);
        awaitReady(server);
    }

    /** After it was killed. */
    static void start(AppServer server) throws Exception {
        server.launch();
        awaitReady(server);
    }

    static void awaitReady(AppServer server) throws Exception {
        server.await("the sample", () -> {
            try {
                return orders(server).statusCode() == 200;
            } catch (IOException e) {
                return false; // nobody listens yet
            }
        });
    }

    /** The sample's web page: all rows of the database. */
    static HttpResponse<String> orders(AppServer server) throws IOException, InterruptedException {
        return server.get("/order-service/orders");
    }

    static Path jar(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
