package org.milena.tests.server;

import java.io.IOException;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.SharedServer;

/** The servers of this module's tests: stock servers with a container for message-driven beans. */
public final class Servers {

    /** The resource adapter as it was built. */
    public static final Path RAR = Path.of(System.getProperty("milena.test.rar"));
    /** The guard with PostgreSQL's driver, as it was built. */
    public static final Path POSTGRESQL_DRIVER = Path.of(System.getProperty("milena.test.postgresql.driver")).normalize();
    /** The shared broker's ports are fixed, because an annotation of a test application names them. */
    public static final int WILDFLY_KAFKA_PORT = 28700;
    public static final int PAYARA_KAFKA_PORT = 28800;
    public static final SharedServer SHARED = new SharedServer(server -> {
        configure(server);
        server.kafkaPort(AppServer.isWildFly() ? WILDFLY_KAFKA_PORT : PAYARA_KAFKA_PORT);
    });

    private Servers() {
    }

    /** A server for one test class, which may kill it. It is not started yet, and recovers transactions every few seconds. */
    public static AppServer dedicated(String label) throws IOException {
        return dedicated(AppServer.underTest(label));
    }

    /** Likewise for a server that the test has created. */
    public static AppServer dedicated(AppServer server) throws IOException {
        configure(server);
        Recovery.useShortIntervals(server);
        return server;
    }

    /** Writes the archive to the server's directory and deploys it. */
    public static void deploy(AppServer server, Archive<?> archive) throws IOException {
        Path file = server.directory().resolve(archive.getName());
        archive.as(ZipExporter.class).exportTo(file.toFile(), true);
        server.deploy(file);
    }

    private static void configure(AppServer server) throws IOException {
        server.config().put("group.initial.rebalance.delay.ms", "0");
        if (AppServer.isWildFly()) {
            server.editConfiguration("<pools>", "<mdb><resource-adapter-ref resource-adapter-name=\"milena-connector.rar\"/>"
                    + "<bean-instance-pool-ref pool-name=\"mdb-strict-max-pool\"/></mdb>$0");
        }
    }
}
