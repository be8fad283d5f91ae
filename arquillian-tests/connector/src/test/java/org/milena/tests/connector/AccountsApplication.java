package org.milena.tests.connector;

import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.milena.tests.server.LocalServer;

/** An application with a connector and an XA data source of its own, beside Milena's EAR on a server that is the test's alone. */
final class AccountsApplication implements AutoCloseable {

    private static final String EAR = "accounts.ear";
    /** Soft references are cleared at once: else they keep class loaders until the memory is needed. */
    private static final String TOOL_OPTIONS = "-XX:SoftRefLRUPolicyMSPerMB=0";

    final LocalServer server;
    private final Path directory;
    /** Whether the application has a message-driven bean when it is deployed next. */
    private boolean withBookings;

    /** @param directory empty, and the test's own */
    AccountsApplication(Path directory, boolean withBookings) throws Exception {
        this.directory = directory.toAbsolutePath();
        this.withBookings = withBookings;
        this.server = LocalServer.in(directory, TOOL_OPTIONS, List.of());
    }

    /** Its database is on disk when a commit returns, or it would forget what it had promised (rules 21). */
    void install() throws Exception {
        server.install("jdbc:h2:file:" + directory + "/accounts;WRITE_DELAY=0;DB_CLOSE_DELAY=-1;OPTIMIZE_REUSE_RESULTS=FALSE",
                List.of(LocalServer.MILENA, archive()));
    }

    /** After the server was halted. */
    void start() throws Exception {
        server.launch();
        awaitReady();
    }

    /** Asks by HTTP. */
    void awaitReady() throws Exception {
        server.await("the application, and the broker", () -> {
            try {
                return call("create").statusCode() == 200 && call("id=" + System.nanoTime() + "&end=rollback").statusCode() == 200;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private Path archive() {
        Path ear = directory.resolve(EAR);
        Class<?>[] beans = withBookings ? new Class<?>[] {Accounts.class, Halt.class, Bookings.class} : new Class<?>[] {Accounts.class, Halt.class};
        ShrinkWrap.create(EnterpriseArchive.class, EAR)
                .addAsModule(new File(System.getProperty("milena.test.rar")), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "accounts-ejb.jar").addClasses(beans)
                        .setManifest(new StringAsset("Dependencies: org.jboss.ironjacamar.impl\n"))) // WildFly's, for Halt
                .addAsModule(ShrinkWrap.create(WebArchive.class, "accounts.war").addClass(AccountsServlet.class))
                .as(ZipExporter.class).exportTo(ear.toFile(), true);
        return ear;
    }

    void undeploy() throws Exception {
        server.undeploy(EAR);
    }

    void deploy() throws Exception {
        server.deploy(archive());
    }

    /** From now on the application has a message-driven bean. */
    void bringBookings() throws Exception {
        if (!withBookings) {
            undeploy();
            withBookings = true;
            deploy();
            awaitReady();
        }
    }

    /** @throws IOException no answer came, as when the server is halted meanwhile */
    HttpResponse<String> call(String query) throws IOException, InterruptedException {
        return server.get("/accounts/accounts?" + query);
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
