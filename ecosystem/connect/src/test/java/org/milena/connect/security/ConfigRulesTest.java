package org.milena.connect.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.service.ClientAccess;
import org.milena.service.RegistryAccess;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceSettings;

/** The policy, the masks and the added login, on configs that no connector runs. */
class ConfigRulesTest {

    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final AllowedSources SOURCES = sources(Map.of("allowed.directories", "/etc/connect", "allowed.oauth.urls",
            "https://login.example/token"));
    private static final ClientAccess LOGIN = new ClientAccess(Map.of("bootstrap.servers", "b:1", "security.protocol", "SASL_SSL",
            "sasl.jaas.config", "creator"), Optional.of(new RegistryAccess(URI.create("http://registry"), "user", "derived")), (short) 1,
            Optional.empty());

    private final ConfigPolicy policy = new ConfigPolicy(SOURCES, null);

    private static AllowedSources sources(Map<String, String> settings) {
        return new AllowedSources(ServiceSettings.of(ServiceKind.CONNECT, settings, Path.of("unused")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "consumer.override.sasl.jaas.config | com.sun.security.auth.module.Krb5LoginModule required; | exactly one",
        "schema.history.internal.producer.sasl.jaas.config | example.Module required; | exactly one",
        "source.cluster.sasl.jaas.config | " + MODULES + "plain.PlainLoginModule required; example.Module required; | exactly one",
        "source.cluster.sasl.jaas.config | no syntax | exactly one",
        "a.sasl.jaas.config | " + MODULES + "oauthbearer.OAuthBearerLoginModule required ssl.truststore.location=\"/a\"; | names a file",
        "a.sasl.jaas.config | " + MODULES + "oauthbearer.OAuthBearerLoginModule required tokenUrl=\"https://other.example\"; | allowed.oauth.urls",
        "a.sasl.oauthbearer.token.endpoint.url | file:///token | allowed.oauth.urls",
        "a.sasl.oauthbearer.assertion.file | /etc/connect/../other | allowed.directories",
        "a.ssl.keystore.location | /etc/connect2/keys | allowed.directories",
        "a.sasl.kerberos.kinit.cmd | kinit | only with PLAIN",
        "a.sasl.login.callback.handler.class | example.Handler | only allowed handler",
        "a.sasl.mechanism | GSSAPI | must be PLAIN",
        "config.providers | file | cannot define config providers",
        "producer.override.config.providers.x.class | example.Provider | cannot define config providers",
        "admin.override.sasl.mechanism | PLAIN | logs in as its creator",
        "producer.override.security.protocol | PLAINTEXT | logs in as its creator"})
    void refuses(String key, String value, String reason) {
        assertThat(policy.violations(Map.of(key, value)).get(key)).contains(reason);
    }

    @Test
    void allowsKafkasLoginModulesAndWhatIsListed() {
        assertThat(policy.violations(Map.of(
                "source.cluster.sasl.jaas.config", MODULES + "scram.ScramLoginModule required username=a password=\"file:/b\";",
                "consumer.override.sasl.jaas.config", MODULES + "oauthbearer.OAuthBearerLoginModule required clientId=a;",
                "consumer.override.sasl.mechanism", "OAUTHBEARER",
                "consumer.override.sasl.oauthbearer.token.endpoint.url", "https://login.example/token",
                "source.cluster.ssl.truststore.location", "/etc/connect/ca.p12",
                "producer.override.linger.ms", "5"))).isEmpty();
    }

    @Test
    void anOperatorsFileProviderIsConfinedToo() {
        Map<String, String> worker = Map.of("config.providers", "own", "config.providers.own.class",
                "org.apache.kafka.common.config.provider.FileConfigProvider");
        assertThatThrownBy(() -> sources(Map.of()).limitProviders(new HashMap<>(worker))).hasMessageContaining("milena.connect.allowed.directories");
        Map<String, String> limited = new HashMap<>(worker);
        SOURCES.limitProviders(limited);
        assertThat(limited).containsEntry("config.providers.own.param.allowed.paths", "/etc/connect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "pin | 1234 | ********",
        "value.converter.basic.auth.user.info | a:b | ********",
        "aws.secret.access.key | abc | ********",
        "database.password | ${file:/a:b} | ${file:/a:b}",
        "connection.uri | mongodb://shop:p@ss@db/?w=1 | mongodb://shop:********@db/?w=1",
        "connection.url | jdbc:sqlserver://db:1433;password={a;b};user=shop | jdbc:sqlserver://db:1433;password=********;user=shop",
        "connection.url | jdbc:oracle:thin:shop/pw@db:1521/x | jdbc:oracle:thin:shop/********@db:1521/x",
        "connection.url | jdbc:mysql://db:3306/x?password=${file:/a:b} | jdbc:mysql://db:3306/x?password=${file:/a:b}",
        "headers | Authorization: Bearer abc,Accept: x | Authorization: Bearer ********,Accept: x",
        "message.key.columns | id | id"})
    void masks(String key, String value, String shown) {
        assertThat(new Secrets("pin"::equals).mask(key, value)).isEqualTo(shown);
    }

    @Test
    void masksAllOwnConfigsOfAnUnknownPluginAndOnlyWholeWordsInText() {
        assertThat(Secrets.ofUnknownPlugin().mask(Map.of("name", "a", "pin", "1234"))).isEqualTo(Map.of("name", "a", "pin", "********"));
        assertThat(Secrets.scrub("org.postgresql: wrong password 'postgres'", Set.of("postgres")))
                .isEqualTo("org.postgresql: wrong password '********'");
    }

    @Test
    void aLoginThatAConnectorPassesOnUnderAnotherKeyIsStoredAsAReference() {
        UnaryOperator<String> jaas = password -> "Module required username=\"_milena-connect/1/a/b/c\" password=\"" + password + "\";";
        String key = "producer.override.sasl.jaas.config";
        Map<String, String> task = Map.of("copy", jaas.apply("the-first-password"), "json", "{\"p\":\"the-first-password\"}", "topic", "t");
        Map<String, String> stored = TaskLogins.withReferences(task, Map.of(key, task.get("copy"), LoginInjection.ADDED_KEYS, key));
        assertThat(stored.toString()).doesNotContain("the-first-password", "_milena-connect/");
        assertThat(TaskLogins.resolve(stored, Map.of(key, jaas.apply("next"), LoginInjection.ADDED_KEYS, key)))
                .isEqualTo(Map.of("copy", jaas.apply("next"), "json", "{\"p\":\"next\"}", "topic", "t"));
        assertThat(policy.violations(stored)).containsOnlyKeys("copy", "json");
    }

    @Test
    void addsTheLoginOnlyToClientsOfThisCluster() {
        Map<String, String> config = Map.of("connector.class", "MirrorSourceConnector", "source.cluster.bootstrap.servers", "old:1",
                "admin.override.bootstrap.servers", "other:1", "schema.history.internal.kafka.topic", "history");
        Map<String, String> running = new LoginInjection(config, LOGIN, Map.of("bootstrap.servers", "w:1", "value.converter",
                "org.milena.connect.converter.AvroConverter", "value.converter.auto.register.schemas", "false"), name -> true).result();
        assertThat(running).containsEntry("producer.override.sasl.jaas.config", "creator")
                .containsEntry("target.cluster.bootstrap.servers", "w:1").containsEntry("target.cluster.sasl.jaas.config", "creator")
                .containsEntry("schema.history.internal.consumer.sasl.jaas.config", "creator")
                .containsEntry("value.converter.milena.registry.password", "derived").containsEntry("value.converter.auto.register.schemas", "false")
                .containsEntry("admin.override.security.protocol", "PLAINTEXT")
                .doesNotContainKeys("source.cluster.sasl.jaas.config", "key.converter.milena.registry.password");
        assertThat(running.get("admin.override.sasl.jaas.config")).contains("username=\"none\"");
        assertThat(LoginInjection.removeFrom(running)).isEqualTo(config);
    }

    @Test
    void theWorkersRegistryLoginStaysWithItsUrlAndAPluginsConverterGetsNone() {
        Map<String, String> worker = Map.of("value.converter", "Avro", "value.converter.basic.auth.user.info", "worker:secret");
        assertThat(new LoginInjection(Map.of(), LOGIN, worker, name -> true).result()).containsValue("worker:secret");
        assertThat(new LoginInjection(Map.of("value.converter.schema.registry.url", "http://other"), LOGIN, worker, name -> true).result())
                .doesNotContainValue("worker:secret");
        assertThat(new LoginInjection(Map.of(), LOGIN, worker, name -> false).result().keySet()).noneMatch(key -> key.contains("converter"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "http://worker/ | true", "https://listed/sr | true", "https://listed/sr/ , http://worker | true",
        "https://listed/sr,http://other | false", "https://listed/sr/other | false", "https://listed | false", "http://listed/sr | false"})
    void theWorkersRegistryLoginReachesOnlyListedUrls(String url, boolean reaches) {
        Map<String, String> worker = Map.of("value.converter", "Avro", "value.converter.basic.auth.user.info", "worker:secret",
                "value.converter.schema.registry.url", "http://worker");
        LoginInjection injection = new LoginInjection(Map.of("value.converter.schema.registry.url", url), LOGIN, worker, name -> true);
        injection.setConverterLoginUrls(sources(Map.of("converter.login.urls", "https://first, https://listed/sr/")).converterLoginUrls());
        assertThat(injection.result().containsValue("worker:secret")).isEqualTo(reaches);
    }
}
