package org.milena.broker;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.OidcSettings;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.config.OidcKeys;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.network.ConnectedClient;

/** Describes the listeners and the connected clients of a broker that is listening, for the console and the REST API. Thread-safe. */
public final class SecurityReport implements SecurityConfiguration {

    private static final String CLIENT_AUTH = "ssl.client.auth";

    private final Broker broker;

    public SecurityReport(Broker broker) {
        this.broker = broker;
    }

    @Override
    public Optional<OidcSettings> oidc() {
        return OidcKeys.settings(broker.config().get());
    }

    @Override
    public List<Listener> listeners() {
        return broker.config().get().listenerConfigs().stream().map(this::describe).toList();
    }

    private Listener describe(ListenerConfig listener) {
        List<String> mechanisms = SaslMechanisms.enabled(listener);
        String serviceName = !mechanisms.contains("GSSAPI") ? null
                : Objects.requireNonNullElse(listener.forMechanism("GSSAPI").text("sasl.kerberos.service.name"), "kafka");
        List<String> servers = broker.report().addresses(listener.name()).stream().map(SecurityReport::hostAndPort).toList();
        return new Listener(listener.name(), listener.protocol().name(), mechanisms, clientAuth(listener), serviceName, servers);
    }

    /** As in Kafka, a SASL_SSL listener uses only the key with its own prefix (KIP-684). */
    private static ClientAuth clientAuth(ListenerConfig listener) {
        if (!listener.usesTls() || listener.usesSasl() && listener.decidingName(CLIENT_AUTH).equals(CLIENT_AUTH)) {
            return ClientAuth.NONE;
        }
        return ClientAuth.valueOf(listener.text(CLIENT_AUTH).toUpperCase(Locale.ROOT));
    }

    private static String hostAndPort(Address address) {
        return (address.host().contains(":") ? "[" + address.host() + "]" : address.host()) + ":" + address.port();
    }

    @Override
    public List<Source> connections() {
        return broker.server().clients().stream().filter(client -> !client.user().equals(ConnectedClient.BROKER))
                .map(client -> new Source(client.clientId(), client.address().getHostAddress(), client.user(), client.listener(), 1))
                .collect(Collectors.groupingBy(source -> source, Collectors.counting())).entrySet().stream()
                .map(group -> times(group.getKey(), group.getValue().intValue()))
                .sorted(Comparator.comparing(Source::listener).thenComparing(Source::user).thenComparing(Source::address)
                        .thenComparing(Source::clientId)).toList();
    }

    private static Source times(Source source, int connections) {
        return new Source(source.clientId(), source.address(), source.user(), source.listener(), connections);
    }
}
