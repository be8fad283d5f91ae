package org.milena.broker.service;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.access.ServiceLogins;
import org.milena.broker.access.ServiceLogins.Credentials;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.InterBrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * Chooses a listener for a service, and writes the properties with which a Kafka client connects to it.
 *
 * @param self  this broker's advertised addresses
 * @param trust the certificates, in PEM form, with which a client can verify the TLS listener of the given name
 */
public record ClientProperties(Supplier<BrokerConfig> config, Supplier<MetadataImage> image, BrokerImage self, UnaryOperator<String> trust) {

    /** @param name null to let the broker choose */
    ListenerConfig listener(String name) {
        return name == null ? choose() : named(name);
    }

    Map<String, String> of(Credentials login, ListenerConfig listener) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("bootstrap.servers", Stream.concat(Stream.of(self), image.get().brokers().stream().filter(other -> other.id() != self.id()))
                .flatMap(broker -> broker.addresses().stream()).filter(address -> address.listener().equals(listener.name()))
                .map(address -> Utils.formatAddress(address.host(), address.port())).collect(Collectors.joining(",")));
        properties.put("security.protocol", (listener.usesTls() ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT).name);
        properties.put("sasl.mechanism", ServiceLogins.MECHANISM);
        properties.put("sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + login.name()
                + "\" password=\"" + login.password() + "\";");
        if (listener.usesTls()) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.certificates", trust.apply(listener.name()));
        }
        return properties;
    }

    /** A service has no client certificate. TLS is preferred because connector configs hold passwords, and then the listener of the brokers. */
    private ListenerConfig choose() {
        String ofBrokers = InterBrokerConfig.of(config.get()).listener();
        return advertised().stream().min(Comparator.comparing(ClientProperties::requiresCertificate).thenComparing(listener -> !listener.usesTls())
                .thenComparing(listener -> !listener.name().equals(ofBrokers))).orElseThrow();
    }

    /** As in Kafka, a SASL_SSL listener requests certificates only if the key is set for that listener. */
    static boolean requiresCertificate(ListenerConfig listener) {
        String key = "ssl.client.auth";
        return listener.usesTls() && "required".equalsIgnoreCase(listener.text(key))
                && !(listener.usesSasl() && listener.decidingName(key).equals(key));
    }

    private ListenerConfig named(String name) {
        return advertised().stream().filter(listener -> listener.name().equalsIgnoreCase(name)).findAny().orElseThrow(() -> ServiceException.invalid(
                "The broker has no listener " + name + ". Its listeners are " + advertised().stream().map(ListenerConfig::name).toList()));
    }

    private List<ListenerConfig> advertised() {
        return config.get().listenerConfigs().stream()
                .filter(listener -> self.addresses().stream().anyMatch(address -> address.listener().equals(listener.name()))).toList();
    }
}
