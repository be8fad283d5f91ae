package org.milena.web.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;

/**
 * The configuration with which a client connects to one listener. Secrets and local files are placeholders in angle brackets.
 *
 * @param mechanism null if the listener has no SASL
 * @param user      the user name, the OAuth client id or the Kerberos principal
 */
public record ClientConfig(Listener listener, String mechanism, String user) {

    private static final String SECURITY = "org.apache.kafka.common.security.";

    /**
     * Reads a user's choice.
     *
     * @param listenerName  if empty, the most secure listener
     * @param mechanismName if empty, the listener's first
     * @throws FieldException if there is no such listener, or it lacks the mechanism
     */
    public static ClientConfig of(List<Listener> listeners, String listenerName, String mechanismName, String user) {
        Listener listener = Typed.isEmpty(listenerName)
                ? listeners.stream().reduce((best, next) -> rank(next) > rank(best) ? next : best).orElseThrow()
                : listeners.stream().filter(each -> each.name().equalsIgnoreCase(listenerName.strip())).findFirst()
                .orElseThrow(() -> new FieldException("listener", "invalid.keyword", "listener",
                        listeners.stream().map(Listener::name).collect(Collectors.joining(", "))));
        String mechanism = Typed.isEmpty(mechanismName) ? listener.mechanisms().stream().findFirst().orElse(null)
                : mechanismName.strip().toUpperCase(Locale.ROOT).replace('_', '-');
        if (mechanism != null && !listener.mechanisms().contains(mechanism)) {
            throw listener.mechanisms().isEmpty() ? new FieldException("mechanism", "invalid.sasl", listener.name())
                    : new FieldException("mechanism", "invalid.keyword", "mechanism", String.join(", ", listener.mechanisms()));
        }
        return new ClientConfig(listener, mechanism, Typed.text("user", Typed.text("user", user).replaceFirst("(?i)^User:", "")));
    }

    private static int rank(Listener listener) {
        return (listener.admitsAnonymous() ? 0 : 1) + (listener.usesTls() ? 2 : 0);
    }

    /** A properties file in ASCII, since Kafka's tools read it as ISO-8859-1. */
    public String java() {
        Map<String, String> config = common();
        if (listener.usesTls()) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", "<ca.pem>");
        }
        if (presentsCertificate()) {
            config.put("ssl.keystore.type", "PEM");
            config.put("ssl.keystore.location", "<key-and-certificate.pem>");
        }
        if (mechanism != null) {
            config.put("sasl.mechanism", mechanism);
            addJavaLogin(config);
        }
        config.replaceAll((key, value) -> propertyValue(value));
        return lines(config);
    }

    private void addJavaLogin(Map<String, String> config) {
        String name = '"' + user.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        String jaas = switch (mechanism) {
            case "OAUTHBEARER" -> {
                config.put("sasl.login.callback.handler.class", SECURITY + "oauthbearer.OAuthBearerLoginCallbackHandler");
                config.put("sasl.oauthbearer.token.endpoint.url", "<token-endpoint>");
                yield SECURITY + "oauthbearer.OAuthBearerLoginModule required clientId=" + name + " clientSecret=\"<client-secret>\";";
            }
            case "GSSAPI" -> {
                config.put("sasl.kerberos.service.name", listener.kerberosServiceName());
                yield "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\"<keytab>\" principal="
                        + name + ";";
            }
            default -> SECURITY + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule") + " required username=" + name
                    + " password=\"<password>\";";
        };
        config.put("sasl.jaas.config", jaas);
    }

    /** In the format of {@code kcat -F}, which has no escapes. */
    public String librdkafka() {
        return lines(librdkafkaConfig());
    }

    /** A command for a POSIX shell that lists the cluster's metadata. */
    public String kcat() {
        Map<String, String> config = librdkafkaConfig();
        String brokers = shellWord(config.remove("bootstrap.servers"));
        return "kcat -L -b " + brokers + config.entrySet().stream().map(entry -> " \\\n  -X " + shellWord(entry.getKey() + "=" + entry.getValue()))
                .collect(Collectors.joining()) + "\n";
    }

    private Map<String, String> librdkafkaConfig() {
        Map<String, String> config = common();
        if (listener.usesTls()) {
            config.put("ssl.ca.location", "<ca.pem>");
        }
        if (presentsCertificate()) {
            config.put("ssl.certificate.location", "<certificate.pem>");
            config.put("ssl.key.location", "<key.pem>");
        }
        if (mechanism == null) {
            return config;
        }
        config.put("sasl.mechanism", mechanism);
        switch (mechanism) {
            case "OAUTHBEARER" -> {
                config.put("sasl.oauthbearer.method", "oidc");
                config.put("sasl.oauthbearer.token.endpoint.url", "<token-endpoint>");
                config.put("sasl.oauthbearer.client.id", user);
                config.put("sasl.oauthbearer.client.secret", "<client-secret>");
            }
            case "GSSAPI" -> {
                config.put("sasl.kerberos.service.name", listener.kerberosServiceName());
                config.put("sasl.kerberos.keytab", "<keytab>");
                config.put("sasl.kerberos.principal", kerberosPrincipal());
            }
            default -> {
                config.put("sasl.username", user);
                config.put("sasl.password", "<password>");
            }
        }
        return config;
    }

    /** librdkafka passes this value to {@code kinit} through a shell, without quoting it. */
    private String kerberosPrincipal() {
        return user.matches("[\\p{L}\\p{N}_][\\p{L}\\p{N}_./@-]*") ? user : "<principal>";
    }

    private Map<String, String> common() {
        Map<String, String> config = new LinkedHashMap<>();
        config.put("bootstrap.servers", String.join(",", listener.bootstrapServers()));
        config.put("security.protocol", listener.protocol());
        return config;
    }

    /** With SASL, an optional certificate does not affect the principal. */
    private boolean presentsCertificate() {
        return listener.clientAuth() == ClientAuth.REQUIRED || listener.clientAuth() == ClientAuth.REQUESTED && mechanism == null;
    }

    private static String lines(Map<String, String> config) {
        return config.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue() + "\n").collect(Collectors.joining());
    }

    private static String propertyValue(String value) {
        return value.chars().mapToObj(c -> c == '\\' ? "\\\\" : c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    private static String shellWord(String word) {
        return word.matches("[\\w.,:=/@-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
