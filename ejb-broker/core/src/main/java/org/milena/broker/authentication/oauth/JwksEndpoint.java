package org.milena.broker.authentication.oauth;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.lang.JoseException;
import org.milena.broker.config.UrlCredentials;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;
import org.milena.common.text.TextFiles;
import org.milena.protocol.tls.Pem;
import org.milena.protocol.tls.PemClientConfig;

/** Reads a JSON Web Key Set from an https, http or file URL, within limits on size and time. */
final class JwksEndpoint implements SigningKeys.Source {

    static final int MAX_BYTES = 1024 * 1024;

    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofSeconds(5), Duration.ofSeconds(5), MAX_BYTES);
    private static final List<String> TLS_OPTIONS = List.of("ssl.truststore.", "ssl.keystore.", "ssl.key.password", Pem.KEY_LOCATION, "ssl.protocol");

    private final URI uri;
    /** Null for the JVM's default. */
    private final SSLContext tls;

    /**
     * @param key         names the config in an error message
     * @param jaasOptions as in Kafka, its {@code ssl.*} options configure the HTTPS client
     * @throws ConfigException the URL or an option is not supported
     */
    JwksEndpoint(String key, String url, Map<String, String> jaasOptions) {
        this.uri = parse(key, url);
        this.tls = tls(jaasOptions);
    }

    private static URI parse(String key, String url) {
        String problem = key + " must be an https, http or file URL without a user, such as https://login.example.com/jwks or file:/etc/jwks.json";
        try {
            URI uri = new URI(url);
            boolean valid = switch (String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT)) {
                case "https", "http" -> uri.getRawAuthority() != null && !uri.getRawAuthority().contains("@");
                case "file" -> !uri.isOpaque() && uri.getRawAuthority() == null;
                default -> false;
            };
            if (!valid) {
                throw new ConfigException(problem);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new ConfigException(problem);
        }
    }

    private static SSLContext tls(Map<String, String> jaasOptions) {
        Map<String, String> options = new HashMap<>(jaasOptions);
        options.keySet().removeIf(name -> !name.startsWith("ssl."));
        if (options.isEmpty()) {
            return null;
        }
        for (String name : options.keySet()) {
            if (TLS_OPTIONS.stream().noneMatch(name::startsWith)) {
                throw new ConfigException("The option " + name + " in sasl.jaas.config of OAUTHBEARER is not supported. Remove it");
            }
        }
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(PemClientConfig.normalize(options, TextFiles::toUtf8)));
            return factory.sslContext();
        } catch (KafkaException | IllegalArgumentException e) {
            throw new ConfigException("The ssl options in sasl.jaas.config of OAUTHBEARER cannot be used: " + e.getMessage());
        }
    }

    boolean isFile() {
        return uri.getScheme().equalsIgnoreCase("file");
    }

    @Override
    public List<JsonWebKey> fetch() throws IOException {
        List<JsonWebKey> keys;
        try {
            keys = new JsonWebKeySet(isFile() ? readFile() : download()).getJsonWebKeys();
        } catch (JoseException | RuntimeException e) {
            throw new IOException("the content is not a JSON Web Key Set", e);
        }
        List<JsonWebKey> usable = keys.stream().filter(PublicJsonWebKey.class::isInstance).toList();
        if (usable.isEmpty()) {
            throw new IOException("the key set has no public key");
        }
        return usable;
    }

    private String readFile() throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(uri))) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException("the content is larger than " + MAX_BYTES + " bytes");
            }
            return TextFiles.decode(content);
        }
    }

    private String download() throws IOException {
        HttpResponse response = HttpSender.send(new HttpRequest("GET", uri.toString()).tls(tls)
                .header("Accept", "application/jwk-set+json, application/json").header("Cache-Control", "no-cache"), LIMITS);
        if (response.status() != 200) {
            throw new IOException("HTTP status " + response.status());
        }
        return response.body();
    }

    @Override
    public String toString() {
        return UrlCredentials.mask(uri.toString());
    }
}
