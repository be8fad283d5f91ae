package org.milena.benchmarks.artemis;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Processes;
import org.milena.benchmarks.server.Checkout;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.server.WildFly;

/** A stock WildFly with its embedded Artemis, Milena's EAR, a guarded data source for PostgreSQL and the benchmark's application. */
final class XaServer implements AutoCloseable {

    private static final String DRIVER = "milena-postgresql.jar";
    private static final Pattern ARTEMIS_VERSION = Pattern.compile("AMQ221001: .* version (\\S+)");
    /** Artemis pages no queue, and no pool limits the threads. Its beans run on the client's pool, which has 16 threads on two cores. */
    private static final String SETUP = """
            /subsystem=datasources/xa-data-source=benchmark:add(jndi-name=java:/jdbc/benchmark, driver-name=%s, user-name=%s, password=none, \\
                xa-datasource-class=org.milena.jdbc.GuardedPostgreSqlDataSource, max-pool-size=64, prepared-statements-cache-size=32)
            /subsystem=datasources/xa-data-source=benchmark/xa-datasource-properties=URL:add(value="%s")
            cd /subsystem=messaging-activemq
            :write-attribute(name=global-client-thread-pool-max-size, value=64)
            cd server=default
            ./jms-queue=sent:add(entries=["java:/jms/queue/sent"])
            ./jms-queue=received:add(entries=["java:/jms/queue/received"])
            ./jms-queue=work:add(entries=["java:/jms/queue/work"])
            ./jms-queue=ordered:add(entries=["java:/jms/queue/ordered"])
            ./address-setting=#:write-attribute(name=max-size-bytes, value=268435456)
            ./pooled-connection-factory=activemq-ra:write-attribute(name=max-pool-size, value=64)
            cd /subsystem=ejb3
            ./strict-max-bean-instance-pool=mdb-strict-max-pool:undefine-attribute(name=derive-size)
            ./strict-max-bean-instance-pool=mdb-strict-max-pool:write-attribute(name=max-pool-size, value=32)
            ./strict-max-bean-instance-pool=slsb-strict-max-pool:undefine-attribute(name=derive-size)
            ./strict-max-bean-instance-pool=slsb-strict-max-pool:write-attribute(name=max-pool-size, value=64)
            """;

    private PostgreSql database;
    private WildFly server;
    private Processes processes;

    /** Returns Artemis' name and version. */
    String start(Path directory) throws Exception {
        database = PostgreSql.startOrSkip();
        server = new WildFly(Checkout.wildFly(), directory.resolve("wildfly"));
        server.useFullProfile();
        server.addDriver(Checkout.built("jca-connector/jdbc/target/" + DRIVER), DRIVER);
        server.start();
        server.administer(Files.writeString(directory.resolve("setup.cli"),
                "batch\n" + SETUP.formatted(DRIVER, database.user(), database.url()) + "run-batch\n"));
        server.stop();

        server.stockJvm(true);
        server.jvmOptions().addAll(List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC"));
        server.config().put("num.partitions", "8");
        server.deployAtBoot(Checkout.built("ear/target/" + WildFly.EAR_NAME));
        server.start();
        enableKeyOrder();
        server.deploy(Checkout.built("jca-connector/rar/target/milena-connector.rar"));
        server.deploy(Checkout.built("arquillian-tests/benchmarks/xa-ear/target/xa-benchmark.ear"));
        processes = new Processes(List.of(server.jvm().pid()));
        return "ActiveMQ Artemis " + server.log().stream().map(ARTEMIS_VERSION::matcher).filter(Matcher::find).findAny().orElseThrow().group(1);
    }

    private void enableKeyOrder() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            AlterConfigOp enable = new AlterConfigOp(new ConfigEntry("milena.share.key.order.enable", "true"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "ordered"), List.of(enable))).all().get();
        }
    }

    Processes processes() {
        return processes;
    }

    /** Has the application run a load, and returns its messages per second. */
    double run(String query, Meter meter) throws IOException, InterruptedException {
        HttpResponse<String> response = server.get("/benchmark/run?" + query);
        if (response.statusCode() != 200) {
            throw new IllegalStateException(query + " has failed: " + response.body());
        }
        long[] numbers = Stream.of(response.body().strip().split(" ")).mapToLong(Long::parseLong).toArray();
        meter.report(numbers[0], Duration.ofNanos(numbers[1]), numbers[2] / 1e9);
        return numbers[0] * 1e9 / numbers[1];
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try {
            if (server != null) {
                server.kill();
            }
        } finally {
            if (database != null) {
                database.close();
            }
        }
    }
}
