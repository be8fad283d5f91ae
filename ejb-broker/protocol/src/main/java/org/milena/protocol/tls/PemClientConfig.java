package org.milena.protocol.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rewrites the PEM keystore in a client's {@code ssl.*} configs as what Kafka's engine factory requires: a PKCS#8 key and an ordered chain. */
public final class PemClientConfig {

    private static final String TYPE = "ssl.keystore.type";
    private static final String LOCATION = "ssl.keystore.location";
    private static final String KEY = "ssl.keystore.key";
    private static final String CHAIN = "ssl.keystore.certificate.chain";
    private static final String KEY_PASSWORD = "ssl.key.password";
    private static final String TRUST_TYPE = "ssl.truststore.type";
    private static final String TRUST_LOCATION = "ssl.truststore.location";
    private static final String TRUSTED = "ssl.truststore.certificates";

    private PemClientConfig() {
    }

    /** The files of the keystore. {@link #normalize} must be called again when one of them changes. */
    public static List<Path> files(Map<String, String> ssl) {
        return Stream.of(LOCATION, Pem.KEY_LOCATION).map(ssl::get).filter(Objects::nonNull).map(String::strip).map(Path::of).toList();
    }

    /** The file of a PEM truststore. */
    public static Optional<Path> trustFile(Map<String, String> ssl) {
        boolean pem = ssl.getOrDefault(TRUST_TYPE, "").strip().equalsIgnoreCase("PEM") && !ssl.containsKey(TRUSTED);
        return Optional.ofNullable(pem ? ssl.get(TRUST_LOCATION) : null).map(String::strip).map(Path::of);
    }

    /**
     * Reads the key and the chain, and returns the configs with both as text. Other keystores, and combinations that Kafka refuses, are unchanged.
     *
     * @param toUtf8 converts the content of a text file
     * @throws IllegalArgumentException names the files and the cause, and never a secret
     */
    public static Map<String, String> normalize(Map<String, String> ssl, UnaryOperator<byte[]> toUtf8) {
        return normalizeKeystore(normalizeTruststore(ssl, toUtf8), toUtf8);
    }

    /** Kafka reads the file as UTF-8, so one in another encoding is passed as text. */
    private static Map<String, String> normalizeTruststore(Map<String, String> ssl, UnaryOperator<byte[]> toUtf8) {
        Optional<Path> file = trustFile(ssl);
        try {
            byte[] content = file.isPresent() ? Files.readAllBytes(file.get()) : new byte[0];
            byte[] converted = toUtf8.apply(content);
            if (Arrays.equals(content, converted)) {
                return ssl;
            }
            Map<String, String> config = new HashMap<>(ssl);
            config.remove(TRUST_LOCATION);
            config.put(TRUSTED, new String(converted, StandardCharsets.UTF_8));
            return config;
        } catch (IOException e) {
            return ssl; // Kafka reports the file
        }
    }

    private static Map<String, String> normalizeKeystore(Map<String, String> ssl, UnaryOperator<byte[]> toUtf8) {
        boolean separate = ssl.containsKey(Pem.KEY_LOCATION);
        boolean pem = ssl.getOrDefault(TYPE, separate ? "PEM" : "").strip().equalsIgnoreCase("PEM");
        boolean inFiles = pem && ssl.containsKey(LOCATION) && !ssl.containsKey(KEY) && !ssl.containsKey(CHAIN);
        boolean inline = pem && !ssl.containsKey(LOCATION) && ssl.containsKey(KEY) && ssl.containsKey(CHAIN);
        if (separate && !inFiles) {
            throw new IllegalArgumentException(Pem.KEY_LOCATION + " needs a PEM file with the certificates in " + LOCATION + ", and no " + KEY);
        }
        if (!inFiles && !inline) {
            return ssl;
        }
        try {
            byte[] content = (inline ? ssl.get(CHAIN) + ssl.get(KEY) : "").getBytes(StandardCharsets.UTF_8);
            for (Path file : files(ssl)) {
                content = Pem.join(content, toUtf8.apply(Files.readAllBytes(file)));
            }
            return withKey(ssl, new Pem(content).certifiedKey(ssl.containsKey(KEY_PASSWORD) ? ssl.get(KEY_PASSWORD).trim() : null));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("The keystore in " + (inline ? KEY + " and " + CHAIN : files(ssl)) + " cannot be used: "
                    + (e instanceof IOException ? e : e.getMessage()));
        }
    }

    private static Map<String, String> withKey(Map<String, String> ssl, CertifiedKey certified) throws GeneralSecurityException {
        StringBuilder chain = new StringBuilder();
        for (X509Certificate certificate : certified.chain()) {
            chain.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        Map<String, String> config = new HashMap<>(ssl);
        List.of(LOCATION, Pem.KEY_LOCATION, KEY_PASSWORD).forEach(config::remove);
        config.putAll(Map.of(TYPE, "PEM", CHAIN, chain.toString(), KEY, block("PRIVATE KEY", certified.key().getEncoded())));
        return config;
    }

    private static String block(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label + "-----\n";
    }
}
