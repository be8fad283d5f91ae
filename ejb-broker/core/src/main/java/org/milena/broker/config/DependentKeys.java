package org.milena.broker.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.milena.common.config.ConfigProblem;

/**
 * Finds static keys that have no effect without another config. They cause a warning and no refusal, because earlier releases have started with
 * them. {@link BrokerConfigRules} refuses the combinations that have never been accepted.
 */
public final class DependentKeys {

    /** @param needed the missing config, as an operator would write it */
    private record Rule(Pattern keys, String needed, Predicate<BrokerConfig> isMet) {

        Rule(String keys, String needed, Predicate<BrokerConfig> isMet) {
            this(Pattern.compile(keys), needed, isMet);
        }
    }

    private static final String PROXY_HEADER = "milena.login.user.header";
    private static final String OIDC_ISSUER = "milena.login.oidc.issuer";
    private static final String JWKS_URL = "sasl.oauthbearer.jwks.endpoint.url";

    /** The first rule that is not met explains a key. */
    private static final List<Rule> RULES = List.of(
            new Rule("ssl[.](keystore[.](location|key)|key[.]location|truststore[.](location|certificates)|client[.]auth)",
                    "listeners=SSL://... or SASL_SSL://...", config -> hasListener(config, ListenerConfig::usesTls)),
            new Rule("ssl[.]client[.]auth", "listener.name.<listener>.ssl.client.auth", DependentKeys::clientAuthApplies),
            new Rule("sasl[.](enabled[.]mechanisms|jaas[.]config)|milena[.]kerberos[.].+|" + JWKS_URL,
                    "listeners=SASL_SSL://... or SASL_PLAINTEXT://...", config -> hasListener(config, ListenerConfig::usesSasl)),
            new Rule("sasl[.]oauthbearer[.]expected[.].+", JWKS_URL,
                    config -> hasValue(config, JWKS_URL) || config.listenerKeys().stream().anyMatch(name -> name.endsWith(JWKS_URL))),
            new Rule("super[.]users|allow[.]everyone[.]if[.]no[.]acl[.]found", AuthorizerKeys.MODE,
                    config -> hasValue(config, AuthorizerKeys.MODE) || hasValue(config, "authorizer.class.name")),
            needs("milena[.]datasource[.](user|password)", "milena.datasource.url"),
            needs("milena[.]login[.](proxies|groups[.]header)", PROXY_HEADER),
            new Rule("milena[.]login[.]roles", PROXY_HEADER + " or " + OIDC_ISSUER,
                    config -> hasValue(config, PROXY_HEADER) || hasValue(config, OIDC_ISSUER)),
            needs("replica[.]selector[.]class", "broker.rack"),
            new Rule("milena[.]remote[.](url|s3[.].+)", RemoteStorageKeys.SYSTEM_ENABLE + "=true or " + BackupKeys.INTERVAL_MS,
                    ObjectStoreKeys::isUsed),
            new Rule("milena[.]backup[.]retention[.]ms", BackupKeys.INTERVAL_MS, BackupKeys::isEnabled),
            new Rule("milena[.]remote[.]s3[.].+", ObjectStoreKeys.URL + "=s3://...", config -> ObjectStoreKeys.directory(config).isEmpty()));

    private DependentKeys() {
    }

    /** @param placeOf returns where a key is set */
    public static List<ConfigProblem> problems(BrokerConfig config, UnaryOperator<String> placeOf) {
        return BrokerKeys.KEYS.all().keySet().stream().filter(key -> config.isSet(key) && differsFromDefault(config, key))
                .flatMap(key -> missing(config, key).map(needed -> ConfigProblem.needsOtherKey(key, placeOf.apply(key), needed)).stream()).toList();
    }

    /** Whether {@link #problems} has found this one. It may end when a dynamic config is set. */
    public static boolean isAboutBrokerKey(ConfigProblem problem) {
        return problem.kind() == ConfigProblem.Kind.NEEDS_OTHER_KEY && BrokerKeys.KEYS.contains(problem.key());
    }

    /** Whether a problem remains under the dynamic values of this configuration. */
    static boolean remains(ConfigProblem problem, BrokerConfig config) {
        return !isAboutBrokerKey(problem) || missing(config, problem.key()).isPresent();
    }

    private static Optional<String> missing(BrokerConfig config, String key) {
        return RULES.stream().filter(rule -> rule.keys().matcher(key).matches() && !rule.isMet().test(config)).map(Rule::needed).findFirst();
    }

    private static Rule needs(String keys, String other) {
        return new Rule(keys, other, config -> hasValue(config, other));
    }

    /** As in Kafka, the key without a prefix does not apply to a SASL_SSL listener. */
    private static boolean clientAuthApplies(BrokerConfig config) {
        return hasListener(config, listener -> listener.protocol() == SecurityProtocol.SSL);
    }

    private static boolean hasListener(BrokerConfig config, Predicate<ListenerConfig> test) {
        return config.listenerConfigs().stream().anyMatch(test);
    }

    private static boolean hasValue(BrokerConfig config, String key) {
        return config.isSet(key) && !config.effective(key).isBlank();
    }

    private static boolean differsFromDefault(BrokerConfig config, String key) {
        String value = config.effective(key);
        return Stream.of("", BrokerKeys.KEYS.get(key).defaultValue()).noneMatch(value::equalsIgnoreCase);
    }
}
