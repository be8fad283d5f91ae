package org.milena.tests.zones;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.tests.acceptance.cluster.Installation.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Database;
import org.milena.tests.zones.DatabaseMember.Role;

/**
 * The three zones. Closing copies their logs to {@code target/servers}, and removes them. With {@code -Dzones.keep=DIRECTORY} they are left
 * running there instead, and the next run continues with them, in whatever state this one has left them. {@code -Dzones.remove=true}
 * ends that.
 */
final class ZoneCluster implements AutoCloseable {

    private static final String INSTALLED = "installed";
    private static final String KEEP = System.getProperty("zones.keep");
    private static final boolean REMOVES = KEEP == null || Boolean.getBoolean("zones.remove");

    private final Path directory;
    private final List<Zone> zones;

    ZoneCluster() throws IOException {
        directory = (KEEP == null ? Files.createTempDirectory("milena-zones") : Files.createDirectories(Path.of(KEEP))).toRealPath();
        if (!Files.exists(directory.resolve(INSTALLED)) && !run("ls", "-A", directory).isEmpty()) {
            throw new IllegalStateException(directory + " is not empty, and has no complete installation. Name a new directory in zones.keep");
        }
        zones = IntStream.rangeClosed(1, Machine.COUNT).mapToObj(number -> Zone.of(number, directory)).toList();
        if (REMOVES) { // The processes are detached, so Ctrl-C does not reach them.
            Runtime.getRuntime().addShutdownHook(new Thread(this::powerOff));
        }
    }

    /** Prints an event with the time, in the format of the servers' logs. */
    static void log(String event) {
        System.out.println(LocalTime.now().truncatedTo(ChronoUnit.MILLIS) + " " + event);
    }

    void installUnlessKept() throws Exception {
        Machine.createBridge();
        Path installed = directory.resolve(INSTALLED);
        if (!Files.exists(installed)) {
            run("install", "-d", "-m", "755", "-o", ApplicationServer.USER, directory);
            new ZoneInstallation(directory, zones).install(zoneWithLogInDatabase());
            Files.createFile(installed);
            log("Installed in " + directory);
        }
    }

    Path directory() {
        return directory;
    }

    List<Zone> zones() {
        return zones;
    }

    List<Zone> zonesExcept(Zone lost) {
        return zones.stream().filter(zone -> !zone.equals(lost)).toList();
    }

    /** The other servers keep their transaction logs in files. */
    Zone zoneWithLogInDatabase() {
        return zones.get(2);
    }

    /** Reconnects every zone and starts what is not running, as the machines' supervisors would. It repairs nothing. */
    void restore() throws IOException {
        for (Zone zone : zones) {
            if (zone.machine().isOn()) {
                zone.machine().reconnect();
            } else {
                zone.machine().powerOn();
                zone.database().startEtcd();
                zone.database().startPatroni();
            }
        }
        awaitAll(zones.stream().map(Zone::server).filter(server -> server.jvm().isEmpty()).map(ApplicationServer::start).toList());
        zoneOf(Role.SYNCHRONOUS_STANDBY);
        Wait.untilAsserted("two streaming standbys", Cluster.TIMEOUT,
                () -> assertThat(query("postgres", "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming'"))
                        .containsExactlyInAnyOrder("sync", "async"));
    }

    static void awaitAll(List<ExternalProcess> processes) {
        try {
            processes.forEach(process -> process.awaitSuccess(Cluster.TIMEOUT));
        } finally {
            processes.forEach(ExternalProcess::close);
        }
    }

    /** Waits until Patroni has a member in this role. */
    Zone zoneOf(Role role) {
        return Wait.forValue("a " + role, Cluster.TIMEOUT, () -> {
            for (Zone zone : zones) {
                if (zone.database().is(role)) {
                    return Optional.of(zone);
                }
            }
            return Optional.<Zone>empty();
        }, Optional::isPresent).orElseThrow();
    }

    /** The first column of each row, from the primary. */
    List<String> query(String database, String sql) throws SQLException {
        try (Connection connection = zoneOf(Role.PRIMARY).database().connect(database)) {
            return Database.query(connection, sql);
        }
    }

    Zone controller() throws SQLException {
        return zones.get(Integer.parseInt(query("milena", "SELECT broker FROM milena_controller").get(0)) - 1);
    }

    /** There is no request for this, so the other brokers are suspended until this one has taken over. */
    void moveControllerTo(Zone target) throws SQLException {
        if (controller().equals(target)) {
            return;
        }
        try (Connection metadata = zoneOf(Role.PRIMARY).database().connect("milena")) {
            zonesExcept(target).forEach(zone -> zone.server().signal("STOP"));
            Wait.until("the controller in " + target,
                    () -> Database.query(metadata, "SELECT broker FROM milena_controller").contains(String.valueOf(target.number())));
        } finally {
            zonesExcept(target).forEach(zone -> zone.server().signal("CONT"));
        }
    }

    /** The client config that {@code bin/milena cluster create} has written, with further keys. */
    Map<String, Object> clientConfig(Map<String, ?> further) throws IOException {
        Properties written = new Properties();
        try (InputStream in = Files.newInputStream(directory.resolve("cluster/admin.properties"))) {
            written.load(in);
        }
        Map<String, Object> config = new HashMap<>();
        written.forEach((key, value) -> config.put(key.toString(), value));
        config.putAll(further);
        return config;
    }

    private void powerOff() {
        zones.forEach(zone -> zone.machine().powerOff());
        Machine.removeBridge();
    }

    @Override
    public void close() throws IOException {
        try {
            Path copies = Files.createDirectories(Path.of("target", "servers"));
            for (Zone zone : zones) {
                zone.server().stopLoad();
                List<Path> logs = new ArrayList<>(zone.database().logs());
                logs.add(zone.server().log());
                for (Path log : logs.stream().filter(Files::exists).toList()) {
                    Files.copy(log, copies.resolve(zone + "-" + log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } finally {
            if (REMOVES) {
                powerOff();
                run("rm", "-r", directory);
            }
        }
    }
}
