package org.milena.tests.zones;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.zones.DatabaseMember.Role;

/** Runs the commands of the manual's page on rotating secrets, for all four secrets in the same rounds. */
final class Rotation {

    static final int ROUNDS = 3;

    private static final String PAGE = "security/rotation.md";
    private static final List<String> CA_STEPS = List.of("trust", "issue", "finish");
    private static final String NEW_PASSWORD = "the-new-password";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ZoneCluster cluster;
    private final Path directory;
    private final Zone first;
    private final String oldLogin;

    Rotation(ZoneCluster cluster) throws IOException {
        this.cluster = cluster;
        this.directory = cluster.directory();
        this.first = cluster.zones().get(0);
        shell("openssl rand -base64 32 > new-secret; openssl rand -base64 32 > new-key; cp cluster/ca.pem old-ca.pem");
        oldLogin = serviceLogin();
    }

    /** Takes the steps that precede a round's restarts. */
    void begin(int round) throws IOException, SQLException {
        shell(Manual.block(PAGE, "rotate-ca", Map.of("bin/milena", ApplicationServer.home(directory) + "/bin/milena", "prod", "cluster",
                "trust", CA_STEPS.get(round - 1))));
        for (String table : List.of("milena_controller", "milena_secret")) {
            psql(Manual.block(PAGE, "UPDATE " + table, Map.of()).lines().filter(line -> line.startsWith("\\") || line.endsWith("round " + round))
                    .collect(Collectors.joining("\n")));
        }
        if (cluster.query("postgres", "SELECT rolname FROM pg_roles WHERE rolname = 'milena_2'").isEmpty()) {
            psql(Manual.block(PAGE, "CREATE ROLE", Map.of("\\password milena_2", "ALTER ROLE milena_2 PASSWORD '" + NEW_PASSWORD + "';")));
        } else if (round == 2) {
            psql(Manual.block(PAGE, "NOLOGIN", Map.of()));
        }
        assertThat(statusWith(oldLogin)).as("a login of the old key, before round %d", round).isEqualTo("200");
    }

    /** The primary's server crashes just before the second broker is to stop. */
    void restartAll(int round) throws IOException {
        List<String> configs = round == 1 ? List.of("milena.datasource.user=milena_2", "milena.datasource.password=" + NEW_PASSWORD) : List.of();
        for (Zone zone : cluster.zones()) {
            Zone crashed = zone.number() == 2 ? crashPrimary() : null;
            try (ExternalProcess restart = zone.server().restart(configs)) {
                restart.awaitSuccess(Cluster.TIMEOUT);
                ZoneCluster.log("Restarted " + zone + ": " + restart.err());
                if (crashed != null) {
                    assertThat(restart.err()).anyMatch(line -> line.contains("No failover can be stored now"));
                    crashed.database().startPatroni();
                }
            }
        }
        cluster.restore();
    }

    private Zone crashPrimary() {
        cluster.zoneOf(Role.SYNCHRONOUS_STANDBY);
        Zone primary = cluster.zoneOf(Role.PRIMARY);
        primary.database().kill();
        return primary;
    }

    void assertOldSecretsAreRevoked() throws IOException, SQLException {
        assertThat(statusWith(oldLogin)).isEqualTo("401");
        assertThat(statusWith(serviceLogin())).isEqualTo("200");
        assertThat(cluster.query("milena", "SELECT secret FROM milena_controller")).isEqualTo(Files.readAllLines(directory.resolve("new-secret")));
        assertThat(cluster.query("milena", "SELECT DISTINCT usename FROM pg_stat_activity WHERE usename LIKE 'milena%'")).containsExactly("milena_2");
        assertThat(shell("curl -s --cacert old-ca.pem " + url("health") + " || echo $?")).as("curl's code for an unknown CA").containsExactly("60");
    }

    /** As name:password. */
    private String serviceLogin() throws IOException {
        String request = "curl -s -K cluster/admin-curl.conf -H 'Content-Type: application/json' -d '{}' " + url("api/v1/services/connect/client");
        JsonNode login = JSON.readTree(Wait.forValue("a service's login", () -> String.join("", shell(request)), body -> body.contains("password")));
        return login.get("username").asText() + ":" + login.get("password").asText();
    }

    private String statusWith(String login) {
        return shell("curl -s -o /dev/null -w '%{http_code}' --cacert cluster/ca.pem -u '" + login + "' " + url("registry/subjects")).get(0);
    }

    private String url(String path) {
        return "https://" + first.machine().address() + ":8443/milena/" + path;
    }

    private void psql(String script) throws IOException {
        Files.writeString(directory.resolve("round.sql"), script + "\n");
        shell("PGPASSWORD=" + DatabaseMember.PASSWORD + " psql -X -v ON_ERROR_STOP=1 -h " + cluster.zoneOf(Role.PRIMARY).machine().address()
                + " -U " + DatabaseMember.SUPERUSER + " -d milena -f round.sql");
    }

    private List<String> shell(String script) {
        return first.machine().shell(ApplicationServer.USER, Map.of("JAVA_HOME", System.getProperty("java.home")), "cd " + directory + "\n" + script);
    }
}
