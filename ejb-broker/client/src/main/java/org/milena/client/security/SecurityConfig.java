package org.milena.client.security;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.milena.common.config.ConfigFile;
import org.milena.common.config.ConfigLiteral;
import org.milena.common.config.ConfigLiteral.Refuse;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.PropertiesFiles;
import org.milena.common.text.TextFiles;

/**
 * How a client encrypts and logs in: Kafka's {@code security.protocol}, {@code ssl.*} and {@code sasl.*}. Each such key acts or is refused with an
 * {@link IllegalArgumentException}. Immutable, and equal to another with the same values. Neither messages nor {@link #toString} contain a secret.
 */
public final class SecurityConfig {

    public static final String PROTOCOL = "security.protocol";
    public static final SecurityConfig PLAINTEXT = new SecurityConfig(SecurityProtocol.PLAINTEXT, Map.of(), Map.of());

    /** Together these state one identity, so an override replaces all of them. */
    private static final Set<String> CREDENTIALS = Set.of(SaslKeys.JAAS, SaslKeys.USERNAME, SaslKeys.PASSWORD);

    private final SecurityProtocol protocol;
    private final Map<String, String> ssl;
    private final Map<String, String> sasl;

    private SecurityConfig(SecurityProtocol protocol, Map<String, String> ssl, Map<String, String> sasl) {
        this.protocol = protocol;
        this.ssl = Map.copyOf(ssl);
        this.sasl = Map.copyOf(sasl);
    }

    /** Takes the security keys of a client's configuration, and ignores the others. Reads no file; see {@link #verify}. */
    public static SecurityConfig of(Map<String, String> config) {
        for (String key : config.keySet()) {
            check(key.equals(PROTOCOL) || !key.startsWith("security.") && !key.startsWith("config.providers"), key + " is not supported. Remove it");
        }
        SecurityConfig parsed = new SecurityConfig(protocol(config.getOrDefault(PROTOCOL, "PLAINTEXT")), withPrefix(config, "ssl."),
                withPrefix(config, "sasl."));
        parsed.refuseUnless(parsed.usesTls(), parsed.ssl, "SSL or SASL_SSL");
        parsed.refuseUnless(parsed.usesSasl(), parsed.sasl, "SASL_SSL or SASL_PLAINTEXT");
        return parsed.usesSasl() ? new SecurityConfig(parsed.protocol, parsed.ssl, SaslKeys.normalize(parsed.sasl)) : parsed;
    }

    /** Reads a Kafka client's properties file, in UTF-8, UTF-16 or ISO 8859-1, and logs a warning for each probable mistake. */
    public static Map<String, String> read(Path file) {
        Properties asWritten = new Properties();
        ConfigFile entries;
        try {
            String text = TextFiles.decodeOrLatin1(Files.readAllBytes(file));
            entries = new ConfigFile(file, PropertiesFiles.entries(text));
            asWritten.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("The client configuration " + file + " cannot be read: " + e, e);
        }
        entries.repeatedKeys().forEach(ConfigProblem::log);
        Map<String, String> config = new HashMap<>();
        for (String key : entries.keys()) {
            // As in Kafka, invisible characters belong to a value, unless they also hide its key.
            String value = asWritten.getProperty(key, entries.find(key).orElseThrow()).strip();
            ConfigLiteral.ofForeignKey(key, value, entries.place(key)).check(Refuse.NONE).ifPresent(ConfigProblem::log);
            config.put(key, value);
        }
        return config;
    }

    /** Returns {@code defaults} with the keys of {@code overrides}. A user name, password or JAAS entry in the overrides replaces all three. */
    public static Map<String, String> override(Map<String, String> defaults, Map<String, String> overrides) {
        Map<String, String> merged = new HashMap<>(defaults);
        if (overrides.keySet().stream().anyMatch(CREDENTIALS::contains)) {
            merged.keySet().removeAll(CREDENTIALS);
        }
        merged.putAll(overrides);
        return merged;
    }

    private static SecurityProtocol protocol(String name) {
        check(SecurityProtocol.names().contains(name.toUpperCase(Locale.ROOT)),
                PROTOCOL + " must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, not " + name);
        return SecurityProtocol.forName(name);
    }

    static Map<String, String> withPrefix(Map<String, String> config, String prefix) {
        Map<String, String> keys = new TreeMap<>(config);
        keys.keySet().removeIf(key -> !key.startsWith(prefix));
        return keys;
    }

    private void refuseUnless(boolean used, Map<String, String> keys, String protocols) {
        check(used || keys.isEmpty(), String.join(", ", new TreeMap<>(keys).keySet()) + " would have no effect with " + PROTOCOL + "=" + protocol
                + ". Set " + PROTOCOL + " to " + protocols);
    }

    static void check(boolean valid, String message) {
        if (!valid) {
            throw new IllegalArgumentException(message);
        }
    }

    public boolean usesTls() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    public boolean usesSasl() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    public boolean usesPassword() {
        return usesSasl() && SaslKeys.usesPassword(sasl.get(SaslKeys.MECHANISM));
    }

    /** Whether the mechanism takes a user name and password, and neither is given. Every login fails until {@link #withPassword} adds them. */
    public boolean lacksPassword() {
        return usesPassword() && !sasl.containsKey(SaslKeys.USERNAME) && !sasl.containsKey(SaslKeys.PASSWORD);
    }

    /** The user name for PLAIN and SCRAM, else the empty string. */
    public String userName() {
        return sasl.getOrDefault(SaslKeys.USERNAME, "");
    }

    /** The same connection with another identity. */
    public SecurityConfig withPassword(String userName, String password) {
        check(usesPassword(), "A user name and password cannot be used with " + this + ". They need PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
        return new SecurityConfig(protocol, ssl, override(sasl, Map.of(SaslKeys.USERNAME, userName, SaslKeys.PASSWORD, password)));
    }

    /** Checks the values and loads the files that they name, without using the network. */
    public void verify() {
        newTlsEngines();
        newMechanism();
    }

    /** Returns null without TLS. */
    public TlsEngines newTlsEngines() {
        return usesTls() ? new TlsEngines(ssl) : null;
    }

    /** Returns null without SASL. The result caches what is expensive to obtain, so all connections of a client share one. */
    public Mechanism newMechanism() {
        if (!usesSasl()) {
            return null;
        }
        String name = sasl.get(SaslKeys.MECHANISM);
        return switch (name) {
            case SaslKeys.OAUTHBEARER -> new OAuthBearer(sasl);
            case SaslKeys.GSSAPI -> new Kerberos(sasl);
            default -> PasswordMechanism.of(name, sasl.get(SaslKeys.USERNAME), sasl.get(SaslKeys.PASSWORD));
        };
    }

    static boolean same(String secret, String other) {
        return other != null && MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean same(Map<String, String> values, Map<String, String> others) {
        return values.size() == others.size() && values.entrySet().stream().allMatch(each -> same(each.getValue(), others.get(each.getKey())));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SecurityConfig that && protocol == that.protocol && same(ssl, that.ssl) && same(sasl, that.sasl);
    }

    @Override
    public int hashCode() {
        return Objects.hash(protocol, userName());
    }

    @Override
    public String toString() {
        return PROTOCOL + "=" + protocol + (usesSasl() ? ", " + SaslKeys.MECHANISM + "=" + sasl.get(SaslKeys.MECHANISM) : "");
    }
}
