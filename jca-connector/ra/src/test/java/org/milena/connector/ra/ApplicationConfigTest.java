package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How an application's config overrides the attributes of a listener. */
class ApplicationConfigTest implements ConfigValues {

    private final Map<String, String> values = new HashMap<>();

    @Override
    public String value(String key) {
        return values.get(key);
    }

    @Override
    public Iterable<String> keys() {
        return values.keySet();
    }

    private RecordActivationSpec configure(Map<String, String> annotated) {
        RecordActivationSpec spec = new RecordActivationSpec();
        ListenerConfig.apply(spec, new ApplicationConfig(this).merge("listener", "Orders.paid", annotated, ListenerConfig.names(spec)));
        return spec;
    }

    @ParameterizedTest
    @ValueSource(strings = {"milena.connector.listener.Orders.paid.maxConcurrency", "milena.connector.listener.Orders.paid.max.concurrency",
            "milena.connector.listener.Orders.paid.max-concurrency", "MILENA_CONNECTOR_LISTENER_ORDERS_PAID_MAX_CONCURRENCY"})
    void aKeyMayBeSpelledInSeveralWays(String key) {
        values.put(key, "3");

        assertThat(configure(Map.of("maxConcurrency", "8")).getMaxConcurrency()).isEqualTo("3");
    }

    @Test
    void theApplicationsMapperAppliesWhereNoneIsChosen() {
        values.put("milena.connector.json.mapper", "jackson");
        RecordActivationSpec bean = new RecordActivationSpec();
        System.setProperty("milena.connector.json.mapper", "jsonb");
        try {
            ListenerConfig.override(bean, getClass());
        } finally {
            System.clearProperty("milena.connector.json.mapper");
        }

        assertThat(bean.getJsonMapper()).isEqualTo("jsonb");
        assertThat(configure(Map.of()).getJsonMapper()).isEqualTo("jackson");
        assertThat(configure(Map.of("jsonMapper", "builtin")).getJsonMapper()).isEqualTo("builtin");
    }

    @Test
    void theConfigWinsWhicheverNameItUses() {
        values.putAll(Map.of("milena.connector.listener.Orders.paid.groupId", "staging", "milena.connector.listener.Orders.paid.topicPattern", "p.*",
                "milena.connector.listener.Orders.paid.queue", "TRUE", "milena.connector.listener.Orders.paid.late.group", "of another listener"));

        assertThat(configure(Map.of("group", "shop", "topic", "payments", "queue", "false")))
                .extracting(RecordActivationSpec::getGroupId, RecordActivationSpec::getTopics, RecordActivationSpec::getTopicPattern,
                        RecordActivationSpec::getGroupType).containsExactly("staging", null, "p.*", "share");
    }

    @Test
    void aMisspelledPropertyOrFlagIsRefused() {
        assertThatThrownBy(() -> configure(Map.of("max.poll", "1"))).hasMessageContainingAll("no property \"max.poll\"", "maxPollIntervalMs");
        assertThatThrownBy(() -> configure(Map.of("queue", "yes"))).hasMessage("queue must be true or false, not \"yes\"");
        values.put("milena.connector.listener.Orders.paid.concurrency", "3");
        assertThatThrownBy(() -> configure(Map.of())).hasMessageContainingAll("Orders.paid.concurrency names no property", "maxConcurrency");
    }

    @Test
    void anAttributeMayReferToTheConfig() {
        values.put("stage", "$1");

        assertThat(configure(Map.of("group", "${stage}-${shop.group:shop}")).getGroupId()).isEqualTo("$1-shop");
        assertThatThrownBy(() -> configure(Map.of("group", "${shop.group}"))).hasMessage("group refers to the config shop.group, which is not set");
    }

    @Test
    void theApplicationsBrokerAppliesUnlessTheListenerNamesOne() {
        values.putAll(Map.of(ServerDefaults.BOOTSTRAP_SERVERS, "application:9092", ServerDefaults.CLIENT_CONFIG_FILE, "client.properties"));

        assertThat(configure(Map.of())).extracting(RecordActivationSpec::getBootstrapServers, RecordActivationSpec::getClientConfigFile)
                .containsExactly("application:9092", "client.properties");
        assertThat(configure(Map.of("bootstrapServers", "own:9092")))
                .extracting(RecordActivationSpec::getBootstrapServers, RecordActivationSpec::getClientConfigFile).containsExactly("own:9092", null);
    }
}
