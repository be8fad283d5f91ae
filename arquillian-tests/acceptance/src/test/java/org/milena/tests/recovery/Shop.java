package org.milena.tests.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.tests.acceptance.cluster.Installation.handOver;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.common.TopicPartition;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Installation;
import org.milena.tests.zones.LoadBean;
import org.milena.tests.zones.Manual;
import org.milena.tests.zones.OrderBean;

/**
 * An application on a site's first server, with its transaction log in its database. {@link OrderBean} and {@link ShippingBean} each write a record
 * and a row in one XA transaction. The topics are named like the tables.
 */
final class Shop {

    private static final String WAR = "orders.war";
    private static final String EXAMPLE_DATABASE = "10.0.0.1,10.0.0.2,10.0.0.3/orders?sslmode=verify-full&sslrootcert=/etc/milena/database-ca.pem";

    private final Path directory;
    private final ShopDatabase database;

    /** @param directory outlives the sites, and gets the application and the times of its commits */
    Shop(Installation installation, Path directory, ShopDatabase database) throws IOException {
        this.directory = handOver(Files.createDirectory(directory));
        this.database = database;
        Files.writeString(directory.resolve("orders-password"), "orders");
        try (ZipOutputStream war = new ZipOutputStream(Files.newOutputStream(directory.resolve(WAR)))) {
            for (Class<?> bean : List.of(LoadBean.class, OrderBean.class, ShippingBean.class)) {
                String file = bean.getName().replace('.', '/') + ".class";
                war.putNextEntry(new ZipEntry("WEB-INF/classes/" + file));
                try (InputStream classFile = bean.getClassLoader().getResourceAsStream(file)) {
                    classFile.transferTo(war);
                }
            }
            for (String library : List.of("milena-cdi-", "milena-connector-spi-")) {
                String jar = library + Installation.VERSION + ".jar";
                war.putNextEntry(new ZipEntry("WEB-INF/lib/" + jar));
                Files.copy(installation.home().resolve("archives").resolve(jar), war);
            }
        }
    }

    /** Runs the manual's commands for a server that takes over a transaction log, up to its start. Returns their output. */
    List<String> install(Site site) throws IOException {
        site.addJavaOptions("-Dzones.number=1 -Dzones.ledger=" + directory);
        return site.run(Manual.block("transactions.md", "init --bundle", Map.of("BUNDLE", site.bundle(site.first()).toString(), "LOST_NAME", "shop",
                EXAMPLE_DATABASE, database.address(), "/etc/milena", directory.toString(), WAR, directory.resolve(WAR).toString(),
                "bin/milena start", "")));
    }

    void createTopics(Site site) {
        site.administrator().createTopic(OrderBean.TOPIC, Map.of());
        site.administrator().createTopic(ShippingBean.TOPIC, Map.of());
    }

    void start() throws IOException {
        Files.writeString(directory.resolve(LoadBean.SWITCH), "");
    }

    /** An order that has begun may still commit. */
    void stop() throws IOException {
        Files.delete(directory.resolve(LoadBean.SWITCH));
    }

    void awaitProgress() throws Exception {
        int orders = acknowledgements().size();
        int shipments = rows(ShippingBean.TOPIC).size();
        Wait.until("more orders and shipments", Cluster.TIMEOUT,
                () -> acknowledgements().size() > orders + LoadBean.PARTITIONS && rows(ShippingBean.TOPIC).size() > shipments);
    }

    /** The time at which each order's commit has returned. */
    private Map<String, Long> acknowledgements() throws IOException {
        Map<String, Long> times = new HashMap<>();
        for (int partition = 0; partition < LoadBean.PARTITIONS; partition++) {
            Path file = directory.resolve(String.valueOf(partition));
            String text = Files.exists(file) ? Files.readString(file) : "";
            text.substring(0, text.lastIndexOf('\n') + 1).lines().map(line -> line.split(" "))
                    .forEach(fields -> times.put(fields[0], Long.valueOf(fields[2])));
        }
        return times;
    }

    private List<String> rows(String table) throws Exception {
        return database.query("SELECT id FROM " + table);
    }

    /**
     * Does what the manual asks of the operator: it completes each branch that the restore has left in doubt to match the database. The server's
     * recovery has completed the database's own branches by then. Returns their number.
     */
    int completeBranchesInDoubt(Site site, Instant point) throws Exception {
        Wait.forValue("the recovery of the database's branches", Cluster.TIMEOUT, () -> database.query("SELECT gid FROM pg_prepared_xacts"),
                List::isEmpty);
        Administrator administrator = site.administrator();
        Path config = site.first().write("admin.properties",
                administrator.user().clientConfig().entrySet().stream().map(entry -> entry + "\n").collect(Collectors.joining()));
        int count = 0;
        for (JsonNode branch : administrator.user().get(site.first(), Administrator.API + "/xa-branches").get("items")) {
            if (!Instant.parse(branch.required("preparedAt").asText()).isAfter(point)) {
                String decision = hasRow(site, branch) ? "commit" : "rollback";
                DisasterRecoveryTest.log("In doubt, to " + decision + ": " + branch);
                site.run("bin/milena transactions --bootstrap-server " + site.first().kafkaAddress() + " --command-config " + config + " " + decision
                        + " --yes --xid " + branch.required("xid").asText());
                count++;
            }
        }
        return count;
    }

    private boolean hasRow(Site site, JsonNode branch) throws Exception {
        String id = branch.required("transactionalId").asText();
        long producerId = site.administrator().kafka().describeTransactions(List.of(id)).description(id).get().producerId();
        for (JsonNode name : branch.required("partitions")) {
            String[] parts = name.asText().split("-");
            if (List.of(OrderBean.TOPIC, ShippingBean.TOPIC).contains(parts[0])) {
                TopicPartition partition = new TopicPartition(parts[0], Integer.parseInt(parts[1]));
                long offset = site.administrator().kafka().describeProducers(List.of(partition)).partitionResult(partition).get().activeProducers()
                        .stream().filter(producer -> producer.producerId() == producerId).findAny().orElseThrow()
                        .currentTransactionStartOffset().orElseThrow();
                return rows(partition.topic()).contains(Records.valueAt(site, partition, offset));
            }
        }
        throw new AssertionError("The branch has no record: " + branch);
    }

    /** Asserts that rows lack their records only within the window that the restore has printed, and removes those rows, as an operator may. */
    void verifyWindow(Site site, Instant from, Instant to) throws Exception {
        Map<String, Long> acknowledged = acknowledgements();
        List<String> records = Records.committedValues(site, OrderBean.TOPIC);
        List<String> rows = rows(OrderBean.TOPIC);
        assertThat(records).as("the orders' records").doesNotHaveDuplicates().isSubsetOf(rows)
                .containsAll(acknowledged.keySet().stream().filter(id -> acknowledged.get(id) < from.toEpochMilli()).toList());
        assertThat(database.query("SELECT id FROM orders WHERE inserted > '" + to + "'")).as("the rows from after the window").isEmpty();
        assertThat(acknowledged.keySet()).as("the orders, some of which PostgreSQL's recovery has left out").anyMatch(id -> !rows.contains(id));

        List<String> withoutRecord = new ArrayList<>(rows);
        withoutRecord.removeAll(records);
        assertThat(withoutRecord).as("the rows without a record").isNotEmpty()
                .allMatch(id -> acknowledged.getOrDefault(id, Long.MAX_VALUE) >= from.toEpochMilli());
        DisasterRecoveryTest.log("orders: " + records.size() + " records, and " + withoutRecord.size() + " more rows from the window");
        for (String table : List.of(OrderBean.TOPIC, ShippingBean.TOPIC)) {
            database.query("DELETE FROM " + table + " WHERE id IN ('" + String.join("', '", withoutRecord) + "') RETURNING id");
        }
    }

    /** Waits until each order has both its records and both its rows, once each. The application must have been stopped. */
    void awaitAgreement(Site site) {
        Wait.untilAsserted("the same orders and shipments in the topics and the database", Cluster.TIMEOUT, () -> {
            List<String> orders = Records.committedValues(site, OrderBean.TOPIC);
            assertThat(Records.committedValues(site, ShippingBean.TOPIC)).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(orders);
            assertThat(rows(OrderBean.TOPIC)).containsExactlyInAnyOrderElementsOf(orders);
            assertThat(rows(ShippingBean.TOPIC)).containsExactlyInAnyOrderElementsOf(orders);
        });
    }
}
