package org.milena.connect.migration;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.service.RegistryAccess;

/**
 * The cluster to migrate from, as a request describes it. Empty members count as absent. It offers no free-form client properties, so a request
 * can name neither a class nor a file.
 *
 * @param trustedCertificates in PEM; absent for the JVM's trust store
 * @param clientCertificate   in PEM, with its chain, for mutual TLS
 * @param clientKey           the certificate's unencrypted PKCS #8 key in PEM
 */
public record Source(String bootstrapServers, String securityProtocol, String saslMechanism, String username, String password,
                     String trustedCertificates, String clientCertificate, String clientKey,
                     String registryUrl, String registryUsername, String registryPassword) {

    private static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    Map<String, String> clientProperties() {
        if (isAbsent(bootstrapServers)) {
            throw invalid("Enter the source's bootstrap servers, such as kafka1:9092.");
        }
        String protocol = oneOf(PROTOCOLS, securityProtocol, "security protocol");
        Map<String, String> properties = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers.strip(), "security.protocol", protocol));
        if (protocol.startsWith("SASL")) {
            String mechanism = oneOf(MECHANISMS, saslMechanism, "SASL mechanism");
            if (isAbsent(username) || isAbsent(password)) {
                throw invalid(protocol + " needs a user name and a password.");
            }
            String module = "org.apache.kafka.common.security." + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
            properties.put("sasl.mechanism", mechanism);
            properties.put("sasl.jaas.config", module + " required username=" + quoted(username) + " password=" + quoted(password) + ";");
        } else if (!isAbsent(username) || !isAbsent(password)) {
            throw invalid("A user name and a password need the security protocol SASL_SSL or SASL_PLAINTEXT.");
        }
        if (protocol.endsWith("SSL")) {
            addTls(properties);
        } else if (!isAbsent(trustedCertificates) || !isAbsent(clientCertificate) || !isAbsent(clientKey)) {
            throw invalid("Certificates and keys need the security protocol SSL or SASL_SSL.");
        }
        return properties;
    }

    private void addTls(Map<String, String> properties) {
        if (!isAbsent(trustedCertificates)) {
            properties.putAll(Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", trustedCertificates));
        }
        if (isAbsent(clientCertificate) != isAbsent(clientKey)) {
            throw invalid("Mutual TLS needs both the client's certificate and its key.");
        }
        if (!isAbsent(clientKey)) {
            properties.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.certificate.chain", clientCertificate, "ssl.keystore.key", clientKey));
        }
    }

    Optional<RegistryAccess> registry() {
        if (isAbsent(registryUrl)) {
            return Optional.empty();
        }
        try {
            URI url = new URI(registryUrl.strip().replaceFirst("/+$", ""));
            if (url.getHost() != null && url.getUserInfo() == null && url.getQuery() == null && url.getFragment() == null
                    && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
                return Optional.of(isAbsent(registryUsername) ? new RegistryAccess(url, null, null)
                        : new RegistryAccess(url, registryUsername, registryPassword == null ? "" : registryPassword));
            }
        } catch (URISyntaxException e) {
            // reported below, without the text, which may contain a password
        }
        throw invalid("The schema registry's URL must start with http:// or https:// and contain neither a login nor a query.");
    }

    /** A JAAS string. The dollar sign is written as an octal escape, so that Connect does not take it for a config provider's placeholder. */
    private static String quoted(String text) {
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw invalid("The user name and the password cannot contain control characters.");
        }
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "\\044") + '"';
    }

    private static String oneOf(List<String> choices, String value, String what) {
        if (!isAbsent(value) && !choices.contains(value)) {
            throw invalid("The " + what + " must be one of " + String.join(", ", choices) + ".");
        }
        return isAbsent(value) ? choices.get(0) : value;
    }

    private static boolean isAbsent(String value) {
        return value == null || value.isBlank();
    }

    private static MigrationException invalid(String message) {
        return new MigrationException(MigrationException.INVALID, message);
    }

    @Override
    public String toString() {
        return "Source[" + bootstrapServers + "]";
    }
}
