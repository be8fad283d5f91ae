package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceSettings;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.common.Threads;
import org.milena.sql.process.Engine;
import org.milena.sql.process.EngineCommand;
import org.milena.sql.protocol.Json;
import org.milena.testing.CertificateAuthority;

/** Each setting reaches the engine. */
class SettingsTest {

    @TempDir
    Path dir;

    private SqlSettings settings(Map<String, String> values) {
        return new SqlSettings(ServiceSettings.of(ServiceKind.SQL, values, dir));
    }

    @ParameterizedTest
    @CsvSource({"parallelism, 3, /parallelism", "max.queries, 3, /maxQueries", "max.interactive.queries, 3, /maxInteractive",
        "checkpoint.interval.ms, 300, /checkpointIntervalMs", "transaction.timeout.ms, 60000, /transactionTimeoutMs",
        "max.state.bytes, 3, /maxStateBytes", "state.ttl.ms, 3, /stateTtlMs", "max.result.rows, 3, /maxRows",
        "max.result.bytes, 3000, /maxResultBytes", "interactive.timeout.ms, 3000, /interactiveTimeoutMs", "max.lookup.tables, 3, /maxTables",
        "max.lookup.bytes, 3, /maxBytes", "checkpoint.dir, /mnt/shared, /checkpointDirectory", "flink.url, http://flink:8081, /flinkUrl",
        "flink.config.state.backend.type, hashmap, /flink/state.backend.type"})
    void aSettingReachesTheEngine(String key, String value, String member) {
        SqlSettings settings = settings(Map.of(key, value));
        ObjectNode sent = Json.MAPPER.valueToTree(settings.forEngine());
        sent.put("maxTables", settings.maxLookupTables()).put("maxBytes", settings.maxLookupBytes());
        assertThat(sent.at(member).asText().replace("file://", "")).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({"max.queries, many", "engine.heap.mb, 64", "checkpoint.dir, relative", "checkpoint.dir, s3://bucket", "flink.url, flink:8081",
        "checkpoint.interval.ms, 600000"})
    void anInvalidSettingIsNamed(String key, String value) {
        assertThatThrownBy(() -> settings(Map.of(key, value))).isInstanceOf(ConfigException.class).hasMessageContaining("milena.sql." + key);
    }

    @Test
    void theChildHasAMemoryLimitAndNotTheServersEnvironment() throws Exception {
        ProcessBuilder command = new EngineCommand(settings(Map.of("engine.heap.mb", "2048", "engine.jvm.options", "-Da=1  -Db=2")), () -> "a.jar")
                .prepare();
        assertThat(command.command()).containsSubsequence("-Xmx2048m", "-XX:+ExitOnOutOfMemoryError", "-Da=1", "-Db=2", "-cp", "a.jar");
        assertThat(command.environment().keySet()).isSubsetOf("PATH", "LANG", "LC_ALL", "LC_CTYPE", "TZ", "LD_LIBRARY_PATH", "MALLOC_ARENA_MAX");
    }

    @Test
    void theChildTrustsWhatTheServerTrustsWithoutItsPassword() throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        Properties original = (Properties) System.getProperties().clone();
        List<String> command;
        try {
            System.setProperty("javax.net.ssl.trustStore", authority.writePkcs12Truststore(dir.resolve("server.p12")).toString());
            System.setProperty("javax.net.ssl.trustStorePassword", CertificateAuthority.PASSWORD);
            command = new EngineCommand(settings(Map.of()), () -> "a.jar").prepare().command();
        } finally {
            System.setProperties(original);
        }
        Path copy = dir.resolve("sql/work/tmp/truststore.jks");
        assertThat(command).contains("-Djavax.net.ssl.trustStore=" + copy).noneMatch(option -> option.contains(CertificateAuthority.PASSWORD));
        assertThat(KeyStore.getInstance(copy.toFile(), (char[]) null).getCertificateAlias(authority.root().getCertificate())).isNotNull();
    }

    @Test
    void aChildThatCannotStartIsReportedWithTheCause() {
        SqlSettings settings = settings(Map.of("engine.jvm.options", "-XX:+NoSuchOption"));
        try (Engine engine = new Engine(new EngineCommand(settings, () -> "a.jar"), settings, new Threads(Thread::new))) {
            assertThatThrownBy(engine::process).isInstanceOf(SqlException.class).hasMessageContainingAll("cannot start", "NoSuchOption");
            assertThat(engine.running()).isEmpty();
        }
    }
}
