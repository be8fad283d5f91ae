package org.milena.compat.tiered;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Kafka's clients for one run of a broker. Configs are written as {@code "key=value key=value"}, and a key without a value is deleted. */
final class Clients implements AutoCloseable {

    /** {@code -Dtiered.wait.seconds} shortens the waits, to see sooner where a broker does not reach the expected state. */
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("tiered.wait.seconds", Wait.TIMEOUT.toSeconds()));

    final Admin admin;
    private final int port;

    Clients(int port) {
        this.port = port;
        admin = Admin.create(properties());
    }

    Properties properties(String... more) {
        return EmbeddedBroker.clientProperties("127.0.0.1:" + port, more);
    }

    /** Throws the future's own exception. */
    static <T> T get(Future<T> future) throws Exception {
        try {
            return future.get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    /** Waits for a value. Kafka answers a request for a new topic with UNKNOWN_TOPIC_OR_PARTITION until its metadata has the topic. */
    static <T> T await(String what, Callable<T> probe, Predicate<T> accepted) {
        return Wait.forValue(what, TIMEOUT, () -> {
            try {
                return probe.call();
            } catch (UnknownTopicOrPartitionException notYet) {
                return null;
            }
        }, value -> value != null && accepted.test(value));
    }

    static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private static Map<String, String> parse(String configs) {
        Map<String, String> parsed = new LinkedHashMap<>();
        for (String config : configs.isBlank() ? new String[0] : configs.trim().split(" +")) {
            String[] parts = config.split("=", 2);
            parsed.put(parts[0], parts.length == 1 ? null : parts[1]);
        }
        return parsed;
    }

    void create(String name, String configs) throws Exception {
        get(admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(parse(configs)))).all());
        awaitConfigs(topic(name), parse(configs));
    }

    void validateCreation(String configs) throws Exception {
        NewTopic topic = new NewTopic("validated", 1, (short) 1).configs(parse(configs));
        get(admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true)).all());
    }

    /** Returns when the broker describes the new configs. */
    void alter(ConfigResource resource, String configs) throws Exception {
        alter(resource, configs, false);
        awaitConfigs(resource, parse(configs));
    }

    void validateAlteration(ConfigResource resource, String configs) throws Exception {
        alter(resource, configs, true);
    }

    private void alter(ConfigResource resource, String configs, boolean validateOnly) throws Exception {
        List<AlterConfigOp> operations = new ArrayList<>();
        parse(configs).forEach((key, value) -> operations.add(
                new AlterConfigOp(new ConfigEntry(key, value), value == null ? OpType.DELETE : OpType.SET)));
        get(admin.incrementalAlterConfigs(Map.of(resource, operations), new AlterConfigsOptions().validateOnly(validateOnly)).all());
    }

    /** The older AlterConfigs, which replaces all configs. The admin client of Kafka 4 no longer sends it. */
    void validateReplacement(String topic, String configs) throws Exception {
        var resource = new AlterConfigsRequestData.AlterConfigsResource().setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(topic);
        parse(configs).forEach((key, value) -> resource.configs().add(new AlterConfigsRequestData.AlterableConfig().setName(key).setValue(value)));
        AlterConfigsRequestData request = new AlterConfigsRequestData().setValidateOnly(true);
        request.resources().add(resource);
        try (WireClient wire = new WireClient(port)) {
            var response = ((AlterConfigsResponseData) wire.call(ApiKeys.ALTER_CONFIGS, 2, request)).responses().get(0);
            if (response.errorCode() != Errors.NONE.code()) {
                throw Errors.forCode(response.errorCode()).exception(response.errorMessage());
            }
        }
    }

    Config describe(ConfigResource resource) throws Exception {
        return get(admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true)).all()).get(resource);
    }

    private void awaitConfigs(ConfigResource resource, Map<String, String> expected) {
        await(expected + " for " + resource, () -> {
            Map<String, String> own = new HashMap<>();
            describe(resource).entries().stream().filter(entry -> entry.source().name().startsWith("DYNAMIC_"))
                    .forEach(entry -> own.put(entry.name(), entry.value()));
            return own;
        }, own -> expected.keySet().stream().allMatch(key -> Objects.equals(own.get(key), expected.get(key))));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
