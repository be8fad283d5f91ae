package org.milena.tests.zones;

import static org.milena.tests.acceptance.cluster.Installation.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Database;
import org.milena.tests.acceptance.cluster.Installation;
import org.milena.tests.zones.DatabaseMember.Role;

/** Takes three empty machines to a running Patroni cluster and three bases that have not been started. */
record ZoneInstallation(Path directory, List<Zone> zones) {

    /** A deferred trigger runs in COMMIT and PREPARE TRANSACTION. This function waits there while the test holds the lock of that number. */
    private static final String SCHEMA = """
            SET ROLE orders;
            CREATE TABLE orders (id text PRIMARY KEY, zone int, partition int);
            CREATE TABLE probes (id text);
            CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql AS
                'BEGIN PERFORM pg_advisory_xact_lock_shared(coalesce(TG_ARGV[0], to_jsonb(NEW) ->> ''zone'')::int); RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER gate AFTER INSERT ON orders INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.partition = 0) EXECUTE FUNCTION gate()""";

    /** @param withLogInDatabase the zone whose server keeps its transaction log in the application's database */
    void install(Zone withLogInDatabase) throws Exception {
        run("tar", "-xf", Installation.CHECKOUT.resolve("deploy/distribution/target/milena-" + Installation.VERSION + ".tar.gz"), "-C", directory);
        writeApplication();
        startDatabase();
        Zone first = zones.get(0);
        Map<String, String> values = Map.of("10.0.0.", Machine.SUBNET, "/etc/milena", directory.toString(),
                "CLUSTER", directory.resolve("cluster").toString());
        first.machine().shell(ApplicationServer.USER, Map.of("JAVA_HOME", System.getProperty("java.home")), "cd " + ApplicationServer.home(directory)
                + "\n" + Manual.block("postgresql.md", "cluster create", values));
        createDatabases(first);
        List<ExternalProcess> scripts = new ArrayList<>();
        for (Zone zone : zones) {
            scripts.add(zone.server().install(zone.equals(withLogInDatabase)));
        }
        ZoneCluster.awaitAll(scripts);
    }

    private void startDatabase() throws IOException {
        String addresses = zones.stream().map(zone -> "IP:" + zone.machine().address()).collect(Collectors.joining(","));
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=postgresql",
                "-addext", "subjectAltName=" + addresses, "-keyout", directory.resolve("server.key"), "-out", directory.resolve("server.crt"));
        Files.copy(directory.resolve("server.crt"), directory.resolve("database-ca.pem"));
        for (Zone zone : zones) {
            zone.database().install(directory);
            zone.machine().powerOn();
            zone.database().startEtcd();
        }
        zones.get(0).database().startPatroni();
        Wait.until("the first primary", Cluster.TIMEOUT, () -> zones.get(0).database().is(Role.PRIMARY));
        zones.subList(1, zones.size()).forEach(zone -> zone.database().startPatroni());
    }

    /** The first commit waits for a synchronous standby. */
    private void createDatabases(Zone primary) throws Exception {
        Files.writeString(directory.resolve("orders-password"), DatabaseMember.PASSWORD);
        primary.machine().shell("root", Map.of("PGPASSWORD", DatabaseMember.PASSWORD), "psql -X -v ON_ERROR_STOP=1 -h " + primary.machine().address()
                + " -U " + DatabaseMember.SUPERUSER + " -f " + directory.resolve("cluster/database.sql"));
        try (Connection connection = primary.database().connect("postgres")) {
            Database.execute(connection, "CREATE ROLE orders LOGIN PASSWORD '" + DatabaseMember.PASSWORD + "'");
            Database.execute(connection, "CREATE DATABASE orders OWNER orders");
        }
        try (Connection connection = primary.database().connect("orders")) {
            Database.execute(connection, SCHEMA);
        }
    }

    private void writeApplication() throws IOException {
        try (ZipOutputStream war = new ZipOutputStream(Files.newOutputStream(directory.resolve(ApplicationServer.APPLICATION)))) {
            for (Class<?> bean : List.of(LoadBean.class, OrderBean.class)) {
                String file = bean.getName().replace('.', '/') + ".class";
                war.putNextEntry(new ZipEntry("WEB-INF/classes/" + file));
                try (InputStream classFile = bean.getClassLoader().getResourceAsStream(file)) {
                    classFile.transferTo(war);
                }
            }
            for (String library : List.of("milena-cdi-", "milena-connector-spi-")) {
                String jar = library + Installation.VERSION + ".jar";
                war.putNextEntry(new ZipEntry("WEB-INF/lib/" + jar));
                Files.copy(ApplicationServer.home(directory).resolve("archives").resolve(jar), war);
            }
        }
    }
}
