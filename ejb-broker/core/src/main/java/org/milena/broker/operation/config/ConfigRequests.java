package org.milena.broker.operation.config;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestTarget;

/** Describes and alters the configs of a topic, broker or group, with DescribeConfigs and IncrementalAlterConfigs. */
public final class ConfigRequests {

    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private ConfigRequests() {
    }

    public static CompletableFuture<List<Setting>> describe(RequestTarget target, Caller caller, ConfigResource.Type type, String name) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setIncludeDocumentation(true).setIncludeSynonyms(true)
                .setResources(List.of(new DescribeConfigsResource().setResourceType(type.id()).setResourceName(name).setConfigurationKeys(null)));
        return target.send(caller, request, DescribeConfigsResponseData.class).thenApply(response -> {
            DescribeConfigsResponseData.DescribeConfigsResult result = response.results().get(0);
            Failures.check(result.errorCode(), result.errorMessage());
            return result.configs().stream().map(ConfigRequests::toSetting).sorted(Comparator.comparing(Setting::name)).toList();
        });
    }

    private static Setting toSetting(DescribeConfigsResourceResult config) {
        return new Setting(config.name(), config.isSensitive() ? null : config.value(), ConfigSource.forId(config.configSource()).name(),
                config.readOnly(), config.isSensitive(), ConfigType.forId(config.configType()).name(), config.documentation(), fallbackValue(config));
    }

    /**
     * Returns the value that would apply if the dynamic config were deleted, or null if the config is sensitive, is not set dynamically or has no
     * such value. Synonyms are ordered by precedence, so the first is the current value and the second is the fallback. The result is display text:
     * if the fallback has another name, the result includes that name, as in {@code log.retention.hours=168}.
     */
    private static String fallbackValue(DescribeConfigsResourceResult config) {
        List<DescribeConfigsSynonym> synonyms = config.synonyms();
        ConfigSource source = ConfigSource.forId(config.configSource());
        if (config.isSensitive() || synonyms.size() < 2 || !source.name().startsWith("DYNAMIC") && source != ConfigSource.GROUP_CONFIG) {
            return null;
        }
        DescribeConfigsSynonym next = synonyms.get(1);
        return next.name().equals(config.name()) ? next.value() : next.name() + "=" + next.value();
    }

    /** @param changes the new values; a null value resets the config to its default */
    public static CompletableFuture<Void> alter(RequestTarget target, Caller caller, ConfigResource.Type type, String name,
                                                Map<String, String> changes) {
        return send(target, caller, request(type, name, changes));
    }

    /** Runs every check of {@link #alter}, and changes nothing. */
    public static CompletableFuture<Void> validate(RequestTarget target, Caller caller, ConfigResource.Type type, String name,
                                                   Map<String, String> changes) {
        return send(target, caller, request(type, name, changes).setValidateOnly(true));
    }

    private static IncrementalAlterConfigsRequestData request(ConfigResource.Type type, String name, Map<String, String> changes) {
        AlterableConfigCollection configs = new AlterableConfigCollection();
        changes.forEach((key, value) -> configs.add(new AlterableConfig().setName(key).setValue(value)
                .setConfigOperation(value == null ? DELETE : SET)));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(new AlterConfigsResource().setResourceType(type.id()).setResourceName(name).setConfigs(configs));
        return request;
    }

    private static CompletableFuture<Void> send(RequestTarget target, Caller caller, IncrementalAlterConfigsRequestData request) {
        return target.send(caller, request, IncrementalAlterConfigsResponseData.class).thenAccept(response ->
                response.responses().forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
    }
}
