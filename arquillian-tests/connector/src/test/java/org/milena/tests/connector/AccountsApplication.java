package org.milena.tests.connector;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** An application with a connector and an XA data source of its own, beside Milena's EAR on a server that is the test's alone. */
final class AccountsApplication implements AutoCloseable {

    private static final String EAR = "accounts.ear";

    final AppServer server;
    /** Whether the application has its message-driven beans. */
    private boolean withBookings = true;
    private SignedOnPool signedOn;

    AccountsApplication(String label) throws IOException {
        this.server = Servers.dedicated(label);
        server.jvmOptions().add("-XX:SoftRefLRUPolicyMSPerMB=0"); // soft references would keep class loaders until the memory is needed
    }

    /** Before {@link #install}: the application also sends over SASL_SSL, in a branch of its own. */
    void addSignedOnPool() throws IOException {
        signedOn = new SignedOnPool(server, EAR);
    }

    /** Its database is on disk when a commit returns, or it would forget what it had promised (rules 21). */
    void install() throws IOException {
        String url = "jdbc:h2:file:" + server.directory() + "/accounts;WRITE_DELAY=0;DB_CLOSE_DELAY=-1;OPTIMIZE_REUSE_RESULTS=FALSE";
        if (AppServer.isWildFly()) {
            server.editConfiguration("<drivers>", """
                <xa-datasource jndi-name="java:jboss/datasources/accounts" pool-name="accounts">
                    <xa-datasource-property name="URL">%s</xa-datasource-property>
                    <driver>h2</driver>
                    <security user-name="sa" password="sa"/>
                </xa-datasource>
                <drivers>""".formatted(url));
            server.start();
        } else {
            server.start();
            // H2's threads keep the class loader of its first user. The ping makes that the server, not the application.
            server.administer(Files.writeString(server.directory().resolve("accounts.asadmin"), """
                create-jdbc-connection-pool --restype javax.sql.XADataSource --datasourceclassname org.h2.jdbcx.JdbcDataSource \
                --property 'user=sa:password=sa:URL=%s' accounts
                create-jdbc-resource --connectionpoolid accounts jdbc/accounts
                ping-connection-pool accounts
                """.formatted(url.replaceAll("[:=;]", "\\\\$0"))));
        }
        server.deploy(AppServer.ear());
        deploy(true);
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

    private EnterpriseArchive archive() {
        Class<?>[] beans = withBookings ? new Class<?>[] {Accounts.class, Halt.class, Bookings.class, QueuedBookings.class}
                : new Class<?>[] {Accounts.class, Halt.class};
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, EAR)
                .addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "accounts-ejb.jar").addClasses(beans)
                        .setManifest(new StringAsset("Dependencies: org.jboss.ironjacamar.impl\n"))) // WildFly's, for Halt
                .addAsModule(ShrinkWrap.create(WebArchive.class, "accounts.war").addClass(AccountsServlet.class));
        return signedOn == null ? ear : signedOn.addTo(ear);
    }

    void undeploy() throws Exception {
        server.undeploy(EAR);
    }

    void deploy(boolean bookings) throws IOException {
        withBookings = bookings;
        Servers.deploy(server, archive());
    }

    /** Redeploys the application, if necessary, with or without its message-driven beans. */
    void useBookings(boolean bookings) throws Exception {
        if (withBookings != bookings) {
            undeploy();
            deploy(bookings);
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
