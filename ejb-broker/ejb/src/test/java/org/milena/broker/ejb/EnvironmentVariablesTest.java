package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.BrokerConfig;

/** Configuration by environment variables alone, as the files in {@code deploy} use it. */
class EnvironmentVariablesTest {

    @TempDir
    Path server;

    private Settings settings(Function<String, String> environment) {
        return new Settings(new Settings.PlainSource(key -> null, environment), Optional.of(server));
    }

    private Optional<String> warning(Map<String, String> environment) {
        Settings settings = settings(environment::get);
        return IgnoredVariables.warning(environment, settings, settings.brokerConfig());
    }

    /** The script unsets them before it starts the server. */
    private static List<String> variablesOfTheEntryScript() throws IOException {
        return Files.readAllLines(Path.of("../../deploy/entrypoint.sh")).stream().filter(line -> line.startsWith("unset "))
                .flatMap(Pattern.compile(" ")::splitAsStream).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/Containerfile", "deploy/entrypoint.sh", "deploy/compose.yaml", "deploy/kubernetes/milena.yaml"})
    void everyVariableOfADeploymentFileNamesAConfig(String file) throws IOException {
        List<String> names = Pattern.compile("MILENA_\\w+").matcher(Files.readString(Path.of("../..", file))).results().map(MatchResult::group)
                .filter(Predicate.not(variablesOfTheEntryScript()::contains)).toList();
        assertThat(names).isNotEmpty();
        Map<String, String> environment = new HashMap<>();
        names.forEach(name -> environment.put(name, server.toString()));
        BrokerConfig defaults = settings(name -> null).brokerConfig();
        assertThat(IgnoredVariables.warning(environment, settings(environment::get), defaults)).isEmpty();
    }

    @Test
    void theVariablesOfConnectAndSqlAreLeftToThem() {
        assertThat(warning(Map.of("MILENA_CONNECT_PLUGIN_PATH", "/plugins", "MILENA_SQL_MAX_QUERIES", "3"))).isEmpty();
        assertThat(warning(Map.of("MILENA_CONNECTOR_SERVER_NAM", "a"))).isPresent();
    }

    @Test
    void aMisspelledNameIsReportedWithoutItsValue() {
        assertThat(warning(Map.of("MILENA_DATASOURCE_PASWORD", "secret", "MILENA_MILENA_NODE_ID", "2", "MILENA_NUM_PARTITIONS", "3")))
                .hasValueSatisfying(warning -> assertThat(warning).contains(" MILENA_DATASOURCE_PASWORD, MILENA_MILENA_NODE_ID:")
                        .doesNotContain("secret"));
    }

    @Test
    void aValueThatTheServerDiscardsIsReported() {
        Settings withoutIt = settings(name -> null);
        assertThat(IgnoredVariables.warning(Map.of("MILENA_DATASOURCE_URL", "jdbc:postgresql://${host}/milena"), withoutIt, withoutIt.brokerConfig()))
                .hasValueSatisfying(warning -> assertThat(warning).contains("MILENA_DATASOURCE_URL"));
    }

    @Test
    void configsOfAListenerAndOfTheConnectorAreKnown() {
        assertThat(warning(Map.of("MILENA_LISTENER_NAME_PLAINTEXT_MAX_CONNECTION_CREATION_RATE", "100", "MILENA_CONNECTOR_SERVER_NAME", "one",
                "MILENA_WEB_CONTEXT_ROOT", "/events"))).isEmpty();
    }

    @Test
    void theServiceVariablesOfKubernetesAreNeitherConfigsNorReported() {
        Map<String, String> injected = Map.of("MILENA_PORT", "tcp://192.0.2.1:9092", "MILENA_PORT_9092_TCP", "tcp://192.0.2.1:9092",
                "MILENA_PORT_9092_TCP_ADDR", "192.0.2.1", "MILENA_SERVICE_HOST", "192.0.2.1", "MILENA_SERVICE_PORT", "9092",
                "MILENA_SERVICE_PORT_KAFKA", "9092", "MILENA_POSTGRES_PORT", "tcp://192.0.2.2:5432");
        assertThat(warning(injected)).isEmpty();
        assertThat(settings(injected::get).brokerConfig().listeners()).isEqualTo(settings(name -> null).brokerConfig().listeners());
    }
}
