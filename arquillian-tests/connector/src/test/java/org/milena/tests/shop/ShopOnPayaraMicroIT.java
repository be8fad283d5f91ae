package org.milena.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.LongRun;
import org.milena.testing.process.Jdks;
import org.milena.tests.server.PayaraMicro;

/** The shop as a WAR beside the standalone adapter on Payara Micro 7 (Jakarta EE 11). That server takes no EAR, so the broker is in this JVM. */
@LongRun
@EnabledIfSystemProperty(named = "milena.test.server", matches = "payara", disabledReason = "it runs once, with Payara's tests")
class ShopOnPayaraMicroIT extends ShopContract {

    @AutoClose
    private static PayaraMicro server;
    @AutoClose
    private static EmbeddedBroker broker;
    @AutoClose
    private static AutoCloseable registry;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        Optional<Path> jdk = Jdks.jdk25();
        Assumptions.assumeTrue(jdk.isPresent(), "SKIPPED: no JDK 25 found; set JDK25_HOME");
        broker = EmbeddedBroker.start(data);
        createTopics(broker.bootstrap());
        server = new PayaraMicro(jdk.orElseThrow(), Map.of("milena.connector.bootstrap.servers", broker.bootstrap(),
                "milena.connector.server.name", "micro", "milena.connector.schema.registry.url", startRegistry()));
        server.deploy(war());
    }

    /** Returns the URL of a registry that has one schema. */
    private static String startRegistry() throws IOException {
        byte[] body = new ObjectMapper().writeValueAsBytes(Map.of("id", 1, "schema", Receipt.SCHEMA$.toString()));
        HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        http.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        http.start();
        registry = () -> http.stop(0);
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    private static WebArchive war() throws Exception {
        return ShrinkWrap.create(WebArchive.class, "shop.war").addAsLibraries(ShopLibraries.avro())
                .addClasses(ShopServlet.class, Transactions.class, StandaloneFactories.class, ReceiptBean.class, Receipt.class);
    }

    /** At an undeployment, Payara 7 disables the SLF4J that the application saw. Avro needs SLF4J to initialize. */
    @Test
    void theApplicationWorksAfterARedeployment() throws Exception {
        assertReceiptArrives("before");
        server.undeploy("shop.war");
        server.deploy(war());

        assertReceiptArrives("after");
        assertThat(buy("plain", "xa", "commit", "redeployed-kept")).isEqualTo("row=true");
        assertThat(buy("plain", "xa", "rollback", "redeployed-undone")).isEqualTo("row=false");
        assertThat(committed()).containsOnlyOnce("redeployed-kept").doesNotContain("redeployed-undone");
    }

    @Override
    String bootstrap() {
        return broker.bootstrap();
    }

    @Override
    String get(String path) throws Exception {
        return server.get(path);
    }

    @Override
    List<String> log() throws Exception {
        return server.log();
    }
}
