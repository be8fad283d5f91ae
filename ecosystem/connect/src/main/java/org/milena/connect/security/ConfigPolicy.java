package org.milena.connect.security;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;

/**
 * What a connector's config must not say, because a Kafka client would then run a command, load a login module, or read a file or URL. Keys are
 * judged by their ending, so the rules also cover the clients that a connector creates itself, such as MirrorMaker's {@code source.cluster.*} and
 * Debezium's {@code schema.history.internal.producer.*}. Values are judged after config providers have resolved them. No message quotes a value.
 *
 * @param providers Kafka's transformer, which resolves placeholders
 */
record ConfigPolicy(AllowedSources sources, WorkerConfigTransformer providers) {

    /** The prefixes of the configs that Connect passes to the clients that it creates for a connector. */
    static final List<String> OVERRIDES = List.of("producer.override.", "consumer.override.", "admin.override.");

    private static final Set<String> LOGIN_MODULES = Set.of(PlainLoginModule.class.getName(), ScramLoginModule.class.getName(),
            OAuthBearerLoginModule.class.getName());
    private static final Set<String> MECHANISMS = Set.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");
    private static final Pattern PROVIDER_KEY = ending("config\\.providers(\\..*)?");
    private static final Pattern REFUSED_KEY = ending("sasl\\.kerberos\\..*|sasl\\.login\\.class|sasl\\.client\\.callback\\.handler\\.class"
            + "|security\\.providers");
    private static final Pattern JAAS_KEY = ending("sasl\\.jaas\\.config");
    private static final Pattern MECHANISM_KEY = ending("sasl\\.mechanism");
    private static final Pattern HANDLER_KEY = ending("sasl\\.login\\.callback\\.handler\\.class");
    private static final Pattern URL_KEY = ending("sasl\\.oauthbearer\\..*\\.url");
    private static final Pattern FILE_KEY = ending("sasl\\.oauthbearer\\..*\\.file|ssl\\.(key|trust)store\\.location");
    private static final Pattern UNRESOLVED = Pattern.compile("\\$\\{(file|directory):");
    private static final Pattern FILE_OPTION = Pattern.compile("(?i)(location|file|path|keytab|cache)$");
    private static final Pattern URL_OPTION = Pattern.compile("(?i)ur[li]$");

    private static Pattern ending(String regex) {
        return Pattern.compile("(?s)(.*\\.)?(" + regex + ")");
    }

    /** The config with its placeholders replaced, without the keys whose value is null. */
    Map<String, String> resolve(Map<String, String> config) {
        return providers.transform(config.entrySet().stream().filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** The reason for each key that is not allowed. */
    SortedMap<String, String> violations(Map<String, String> resolved) {
        SortedMap<String, String> violations = new TreeMap<>();
        resolved.forEach((key, value) -> Optional.ofNullable(value).map(text -> check(key, text.strip()))
                .ifPresent(reason -> violations.put(key, reason)));
        for (String prefix : OVERRIDES) {
            if (!hasOwnConnection(resolved, prefix)) {
                resolved.keySet().stream().filter(key -> key.startsWith(prefix) && isSecurityKey(key.substring(prefix.length())))
                        .forEach(key -> violations.putIfAbsent(key, "The connector logs in as its creator. Remove this config, or set "
                                + prefix + "sasl.jaas.config or " + prefix + "bootstrap.servers to use another login or cluster"));
            }
        }
        return violations;
    }

    static String describe(Map<String, String> violations) {
        return violations.entrySet().stream().map(violation -> violation.getKey() + ": " + violation.getValue())
                .collect(Collectors.joining("\n", "Connector configuration is invalid and contains the following " + violations.size()
                        + " error(s):\n", ""));
    }

    /** Whether the client of this prefix has a login or a cluster of its own, and so must not get the creator's login. */
    static boolean hasOwnConnection(Map<String, String> config, String prefix) {
        return config.containsKey(prefix + SaslConfigs.SASL_JAAS_CONFIG) || hasOwnCluster(config, prefix);
    }

    static boolean hasOwnCluster(Map<String, String> config, String prefix) {
        return config.containsKey(prefix + "bootstrap.servers") || config.containsKey(prefix + "bootstrap.controllers");
    }

    static boolean isSecurityKey(String key) {
        return key.equals("security.protocol") || key.startsWith("sasl.") || key.startsWith("ssl.");
    }

    /** Null if the config is allowed. */
    private String check(String key, String value) {
        if (PROVIDER_KEY.matcher(key).matches()) {
            return "A connector cannot define config providers. It can use the worker's, such as ${file:/path:key}";
        } else if (value.contains(TaskLogins.REFERENCE)) {
            return "The provider name milena.login is reserved";
        } else if (UNRESOLVED.matcher(value).find()) {
            return "The placeholder cannot be resolved. The file must have this key, and be in a directory that " + sources.directoriesKey()
                    + " lists";
        } else if (JAAS_KEY.matcher(key).matches()) {
            return checkJaas(value);
        } else if (value.isEmpty()) {
            return null;
        } else if (REFUSED_KEY.matcher(key).matches()) {
            return "A connector cannot set this config. Its clients may log in only with PLAIN, SCRAM or OAUTHBEARER";
        } else if (MECHANISM_KEY.matcher(key).matches() && !MECHANISMS.contains(value.toUpperCase(Locale.ROOT))) {
            return "The mechanism must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER";
        } else if (HANDLER_KEY.matcher(key).matches() && !value.equals(OAuthBearerLoginCallbackHandler.class.getName())) {
            return "The only allowed handler is " + OAuthBearerLoginCallbackHandler.class.getName();
        } else if (URL_KEY.matcher(key).matches() && !sources.allowsUrl(value)) {
            return "The URL must be an HTTP or HTTPS URL that " + sources.urlsKey() + " lists";
        } else if (FILE_KEY.matcher(key).matches() && !sources.allowsFile(value)) {
            return "The file must be in a directory that " + sources.directoriesKey() + " lists";
        }
        return null;
    }

    /** Parses it with Kafka's own parser, so that the client cannot read it differently. That loads no class. */
    static AppConfigurationEntry parseJaas(String value) {
        return JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(value))).configurationEntries().get(0);
    }

    private String checkJaas(String value) {
        String modules = "It must name exactly one of Kafka's PlainLoginModule, ScramLoginModule and OAuthBearerLoginModule, in JAAS syntax";
        AppConfigurationEntry entry;
        try {
            entry = parseJaas(value);
        } catch (IllegalArgumentException | KafkaException e) {
            return modules;
        }
        if (!LOGIN_MODULES.contains(entry.getLoginModuleName())) {
            return modules;
        }
        for (Map.Entry<String, ?> option : entry.getOptions().entrySet()) {
            if (FILE_OPTION.matcher(option.getKey()).find()) {
                return "The option " + option.getKey() + " names a file, which a login module of a connector must not read";
            } else if (URL_OPTION.matcher(option.getKey()).find() && !sources.allowsUrl(String.valueOf(option.getValue()))) {
                return "The option " + option.getKey() + " must be an HTTP or HTTPS URL that " + sources.urlsKey() + " lists";
            }
        }
        return null;
    }
}
