package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.ConfigValues;

/** Where settings come from, and how invalid ones are refused. */
class ServiceSettingsTest {

    @TempDir
    Path dir;

    @Test
    void systemPropertiesWinOverTheEnvironmentAndThatOverTheFile() throws IOException {
        Files.writeString(dir.resolve("milena.properties"), """
                milena.sql.client.a=file
                milena.sql.client.b.c=file
                milena.sql.client.d=file
                milena.sql.client.empty=
                milena.connect.client.other=file
                """);
        ServiceSettings settings = ServiceSettings.of(ServiceKind.SQL, new SettingSource.Plain(Map.of("milena.sql.client.a", "property"),
                Map.of("MILENA_SQL_CLIENT_A", "variable", "MILENA_SQL_CLIENT_B_C", "variable", "MILENA_SQL_CLIENT_E_F", " variable ")), dir);
        assertThat(settings.withPrefix("client.")).isEqualTo(Map.of("a", "property", "b.c", "variable", "d", "file", "e.f", "variable"));
    }

    @Test
    void theFileIsReadAsTheBrokerReadsIt() throws IOException {
        SettingSource empty = new SettingSource.Plain(Map.of(), Map.of());
        Files.writeString(dir.resolve("milena.properties"), "\ufeffmilena.sql.admin.user\u00a0=\u200b하늘\u3000\n", StandardCharsets.UTF_16LE);
        assertThat(ServiceSettings.of(ServiceKind.SQL, empty, dir).find("admin.user")).contains("하늘");

        Files.writeString(dir.resolve("milena.properties"), "milena.sql.admin.password=für", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> ServiceSettings.of(ServiceKind.SQL, empty, dir))
                .hasMessageEndingWith("The entry milena.sql.admin.password is not valid UTF-8. Save the file as UTF-8");
    }

    @Test
    void anInvalidValueNamesItsKey() {
        ConfigValues values = settings(Map.of("max.queries", "1000", "parallelism", "129", "max.result.rows", "ten", "engine.heap.mb", " ")).values();
        assertThat(values.getInt("max.queries")).isEqualTo(1000);
        assertThat(values.getInt("engine.heap.mb")).as("the default for an empty value").isEqualTo(768);
        assertThatThrownBy(() -> values.getInt("parallelism")).hasMessageContainingAll("milena.sql.parallelism", "129", "128");
        assertThatThrownBy(() -> values.getInt("max.result.rows")).hasMessageContainingAll("milena.sql.max.result.rows", "ten");
    }

    @Test
    void durationsAndSizesMayHaveUnits() {
        ServiceSettings settings = settings(Map.of("state.ttl.ms", "7d", "max.state.bytes", "1GB", "engine.heap.mb", "2 GiB",
                "client.request.timeout.ms", "1min", "client.max.request.size", "2MB", "flink.config.a.bytes", "1gb"));
        assertThat(settings.values().getLong("state.ttl.ms")).isEqualTo(604_800_000);
        assertThat(settings.values().getLong("max.state.bytes")).isEqualTo(1_000_000_000);
        assertThat(settings.values().getInt("engine.heap.mb")).isEqualTo(2048);
        assertThat(settings.withPrefix("client.")).isEqualTo(Map.of("request.timeout.ms", "60000", "max.request.size", "2000000"));
        assertThat(settings.withPrefix("flink.config.")).isEqualTo(Map.of("a.bytes", "1gb"));
    }

    @Test
    void shellSyntaxIsNamedWithItsLine() throws IOException {
        Path file = Files.writeString(dir.resolve("milena.properties"), "milena.sql.parallelism='2'\nmilena.sql.checkpoint.dir=" + dir + "/a # b");
        ServiceSettings settings = ServiceSettings.of(ServiceKind.SQL, new SettingSource.Plain(Map.of(), Map.of()), dir);
        assertThatThrownBy(() -> settings.values().getInt("parallelism")).hasMessageContaining(file + ":1, and has quotes");
        assertThatThrownBy(settings::problems).hasMessageStartingWith(file + ":2: milena.sql.checkpoint.dir has a trailing comment");

        Files.createDirectory(dir.resolve("a # b"));
        assertThat(settings.problems()).extracting(ConfigProblem::key).containsExactly("milena.sql.checkpoint.dir", "milena.sql.parallelism");
    }

    @Test
    void listsAndPasswordsKeepTheirText() {
        ServiceSettings settings = ServiceSettings.of(ServiceKind.CONNECT, Map.of("plugin.path", " a b, ,c", "admin.password", "${a}, 'b'"), dir);
        assertThat(settings.values().getList("plugin.path")).containsExactly("a b", "c");
        assertThat(settings.values().getList("allowed.directories")).isEmpty();
        assertThat(settings.find("admin.password")).hasValue("${a}, 'b'");
    }

    @Test
    void codeCannotReadAnUndeclaredKey() {
        assertThatThrownBy(() -> settings(Map.of()).find("plugin.path")).hasMessageContaining("milena.sql.plugin.path is not declared");
        assertThatThrownBy(() -> settings(Map.of()).withPrefix("worker.")).hasMessageContaining("milena.sql.worker.* are not declared");
    }

    @Test
    void undeclaredSettingsAreNamed() {
        ServiceSettings settings = settings(Map.of("max.queries", "1", "max.querys", "1", "flink.config.a", "1", "url", "u", "client.a", "1"));
        assertThat(settings.unknown()).containsExactly("milena.sql.max.querys");
    }

    @Test
    void contradictingSettingsAreRefusedWithoutShowingSecrets() {
        assertThatThrownBy(() -> ServiceOperations.of(settings(Map.of("bootstrap.servers", "127.0.0.1:1", "milena.url", "http://127.0.0.1:1"))))
                .hasMessageContaining("Only one of");
        assertThatThrownBy(() -> ServiceOperations.of(settings(Map.of("milena.url", "http://127.0.0.1:1"))))
                .hasMessageContaining("milena.sql.milena.token");
        assertThatThrownBy(() -> ServiceOperations.of(settings(Map.of("milena.url", "http://admin:secret@127.0.0.1:1"))))
                .hasMessageContaining("milena.sql.milena.url").hasMessageNotContaining("secret");
        assertThatThrownBy(() -> ServiceOperations.of(settings(Map.of("client.sasl.jaas.config", "secret"))))
                .hasMessageContaining("milena.sql.client.sasl.jaas.config").hasMessageNotContaining("secret");
    }

    @Test
    void theWebAddressComesFromTheSetting() {
        assertThat(WebAddress.advertised(settings(Map.of("advertised.url", "https://sql.example.com/x/")), "/milena-sql"))
                .hasToString("https://sql.example.com/x");
    }

    @Test
    void theVariablesOfAKubernetesServiceAreNotReported() {
        Map<String, String> environment = Map.of("MILENA_SQL_SERVICE_HOST", "192.0.2.1", "MILENA_SQL_PORT_8080_TCP", "x", "MILENA_SQL_PORTS", "1");
        assertThat(ServiceSettings.of(ServiceKind.SQL, new SettingSource.Plain(Map.of(), environment), dir).unknown())
                .containsExactly("milena.sql.ports");
    }

    private ServiceSettings settings(Map<String, String> values) {
        return ServiceSettings.of(ServiceKind.SQL, values, dir);
    }
}
