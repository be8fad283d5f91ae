package org.milena.tests.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.milena.testing.Ports;
import org.milena.testing.oidc.MockOidcProvider;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.SharedServer;

/** The server that the tests of this module share. */
final class Servers {

    static final String ADMIN_PASSWORD = "Passwort für Tests 하늘";
    /** The console contacts its identity provider only during a login, so just the tests that need it start one. */
    static final int OIDC_PORT = Ports.reserve();
    /** The order of a class that expects a broker which Connect and SQL have not used yet. */
    static final int BEFORE_SERVICES = Order.DEFAULT - 1;
    /** The order of a class that leaves contexts and rules in the registry, which the services' own tests do not expect. */
    static final int AFTER_SERVICES = Order.DEFAULT + 1;
    /** The order of a class that replaces the shared deployment of the EAR, so that the other classes need only one. */
    static final int REPLACES_EAR = Order.DEFAULT + 2;
    static final SharedServer SHARED = new SharedServer(Servers::configure);

    private static final String TIERED_STORAGE = "remote.log.storage.system.enable";
    private static final String BUCKET = "milena.remote.url";

    private Servers() {
    }

    /** The empty shared server, for a test that never logs in. Hashing a chosen password would add seconds to the deployment. */
    static AppServer emptyWithoutPassword() throws IOException {
        AppServer server = emptyWithoutTieredStorage();
        server.config().remove("milena.admin.password");
        return server;
    }

    /** The empty shared server with tiered storage disabled, as it is by default. */
    static AppServer emptyWithoutTieredStorage() throws IOException {
        AppServer server = SHARED.empty();
        server.config().keySet().removeAll(List.of(TIERED_STORAGE, BUCKET));
        return server;
    }

    static Path bucket(AppServer server) {
        return server.directory().resolve("bucket");
    }

    private static void configure(AppServer server) throws IOException {
        server.jvmOptions().add("-XX:+BytecodeVerificationRemote");
        server.config().putAll(Map.of(
                "group.initial.rebalance.delay.ms", "0",
                "milena.admin.password", ADMIN_PASSWORD,
                "milena.login.user.header", "X-Test-User",
                "milena.login.groups.header", "X-Test-Groups",
                "milena.login.proxies", "127.0.0.1",
                "milena.login.roles", "Prüfer-검사:reader,kafka-operators:operator",
                "milena.login.oidc.issuer", MockOidcProvider.issuer(OIDC_PORT),
                "milena.login.oidc.client.id", "milena-console",
                "milena.login.oidc.client.secret", MockOidcProvider.CLIENT_SECRET,
                "milena.login.oidc.groups.claim", "realm_access.roles"));
        server.config().putAll(Map.of(TIERED_STORAGE, "true", BUCKET, "file:" + Files.createDirectories(bucket(server))));
        if (AppServer.isWildFly()) { // none of its stock configurations has both EJB and MicroProfile Health
            server.editConfiguration("<extension ", "<extension module=\"org.wildfly.extension.microprofile.health-smallrye\"/>$0");
            server.editConfiguration("<subsystem ",
                    "<subsystem xmlns=\"urn:wildfly:microprofile-health-smallrye:3.0\" security-enabled=\"false\"/>$0");
            server.editConfiguration("<pools>", "<mdb><resource-adapter-ref resource-adapter-name=\"milena-connector.rar\"/>"
                    + "<bean-instance-pool-ref pool-name=\"mdb-strict-max-pool\"/></mdb>$0");
        } else { // as the manual advises for schema subjects with a slash
            server.editConfiguration("<protocol name=\"http-listener-1\">\\s*<http ", "$0encoded-slash-enabled=\"true\" ");
        }
    }
}
