package org.milena.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * How this broker connects to other brokers.
 *
 * <p>Release 0.2 ignored both keys and had only PLAINTEXT listeners. Such a configuration must still start, so with only those listeners an
 * unusable value is a warning. With any other listener it stops the start, as in Kafka.
 *
 * @param listener      the name of the inter-broker listener
 * @param requiresTls   a listener uses TLS, or {@code security.inter.broker.protocol} does
 * @param plaintextOnly all listeners have the protocol PLAINTEXT
 * @param warnings      to be logged at the start
 */
public record InterBrokerConfig(String listener, boolean requiresTls, boolean plaintextOnly, List<String> warnings) {

    /** @throws ConfigException if a key names no listener of this broker */
    public static InterBrokerConfig of(BrokerConfig config) {
        List<ListenerConfig> listeners = config.listenerConfigs();
        boolean plaintextOnly = listeners.stream().allMatch(each -> each.protocol() == SecurityProtocol.PLAINTEXT);
        String name = upperCase(config.text(InterBrokerKeys.LISTENER));
        String protocol = upperCase(config.text(InterBrokerKeys.PROTOCOL));
        boolean tlsProtocol = protocol.equals(SecurityProtocol.SSL.name) || protocol.equals(SecurityProtocol.SASL_SSL.name);
        String key = name.isEmpty() ? InterBrokerKeys.PROTOCOL : InterBrokerKeys.LISTENER;
        String first = listeners.get(0).name();
        Optional<String> selected = name.isEmpty() && protocol.isEmpty() ? Optional.of(first) : select(listeners, name, protocol);

        List<String> warnings = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        if (!protocol.isEmpty() && !SecurityProtocol.names().contains(protocol)) {
            problems.add(InterBrokerKeys.PROTOCOL + "=" + protocol + " is not one of " + SecurityProtocol.names());
        } else if (selected.isEmpty() && !(name.isEmpty() && tlsProtocol)) {
            problems.add(key + "=" + config.text(key) + " matches none of the listeners " + listeners.stream().map(ListenerConfig::name).toList());
        }
        for (String problem : problems) {
            if (!plaintextOnly) {
                throw new ConfigException(problem + ". Correct or remove it");
            }
            warnings.add(problem + ", so it has no effect. Correct or remove it");
        }
        String listener = selected.orElse(first);
        if (plaintextOnly && !listener.equals(first)) {
            warnings.add(key + " now takes effect; earlier releases ignored it. This broker connects to other brokers at their listener "
                    + listener + " instead of " + first + ". Remove the key if they cannot be reached there");
        }
        if (plaintextOnly && tlsProtocol) {
            warnings.add(InterBrokerKeys.PROTOCOL + " now takes effect; earlier releases ignored it. The traffic between brokers is encrypted. "
                    + "Remove the key if that is not intended");
        }
        return new InterBrokerConfig(listener, tlsProtocol || listeners.stream().anyMatch(ListenerConfig::usesTls), plaintextOnly,
                List.copyOf(warnings));
    }

    /** As in Kafka, a protocol first selects the listener that is named after it. */
    private static Optional<String> select(List<ListenerConfig> listeners, String name, String protocol) {
        Optional<ListenerConfig> named = listeners.stream().filter(each -> each.name().equals(name.isEmpty() ? protocol : name)).findFirst();
        return named.or(() -> listeners.stream().filter(each -> name.isEmpty() && each.protocol().name.equals(protocol)).findFirst())
                .map(ListenerConfig::name);
    }

    private static String upperCase(String value) {
        return value == null ? "" : value.toUpperCase(Locale.ROOT);
    }
}
