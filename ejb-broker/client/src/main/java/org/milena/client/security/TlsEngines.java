package org.milena.client.security;

import java.lang.System.Logger.Level;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.milena.common.text.TextFiles;
import org.milena.protocol.tls.Pem;
import org.milena.protocol.tls.PemClientConfig;

/** Creates TLS connections with Kafka's own engine factory. New connections use a keystore or truststore file that has changed. Thread-safe. */
public final class TlsEngines {

    private static final System.Logger LOG = System.getLogger(TlsEngines.class.getName());
    private static final String IDENTIFICATION = SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG;

    /** DNS labels, of which the last is not a number. The JDK by itself sends no SNI for a name without a dot. */
    private static final Pattern HOST_NAME = Pattern.compile("(?:\\p{Alnum}(?:[\\p{Alnum}-]{0,61}\\p{Alnum})?\\.)*"
            + "\\p{Alpha}(?:[\\p{Alnum}-]{0,61}\\p{Alnum})?");

    private final Map<String, String> ssl;
    private final boolean verifiesHost;
    private DefaultSslEngineFactory factory;
    /** What {@link #factory} was built from. */
    private Map<String, Object> config;
    private List<Long> keystoreTimes;
    private boolean reloadFailed;

    /** @throws IllegalArgumentException if a key is unknown, or a store cannot be loaded */
    TlsEngines(Map<String, String> ssl) {
        this.ssl = Map.copyOf(ssl);
        Set<String> known = new ConfigDef().withClientSslSupport().names();
        for (String key : ssl.keySet()) {
            SecurityConfig.check(key.equals(Pem.KEY_LOCATION) || known.contains(key) && !key.equals(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG),
                    key + " is not supported. Correct or remove it");
        }
        String identification = ssl.getOrDefault(IDENTIFICATION, "https");
        SecurityConfig.check(identification.matches("(?i)https|none|"), IDENTIFICATION + " must be https, none or empty, not " + identification);
        verifiesHost = identification.equalsIgnoreCase("https");
        try {
            load();
        } catch (KafkaException | IllegalArgumentException e) {
            throw new IllegalArgumentException("The ssl.* configuration is invalid: " + reasons(e) + ". Check the paths, types and passwords", e);
        }
    }

    /** Changes nothing if it fails. */
    private void load() {
        List<Long> times = keystoreTimes();
        Map<String, Object> parsed = new ConfigDef().withClientSslSupport().parse(PemClientConfig.normalize(ssl, TextFiles::toUtf8));
        DefaultSslEngineFactory loaded = new DefaultSslEngineFactory();
        loaded.configure(parsed);
        loaded.createClientSslEngine("localhost", 0, null); // rejects unknown protocols and cipher suites
        factory = loaded;
        config = parsed;
        keystoreTimes = times;
    }

    /** Kafka's factory may receive a PEM store as text, so it cannot notice that the files change. */
    private List<Long> keystoreTimes() {
        return Stream.concat(PemClientConfig.files(ssl).stream(), PemClientConfig.trustFile(ssl).stream())
                .map(file -> file.toFile().lastModified()).toList();
    }

    private static String reasons(Throwable failure) {
        return failure.getCause() == null ? failure.toString() : failure.getMessage() + ": " + reasons(failure.getCause());
    }

    synchronized DefaultSslEngineFactory current() {
        if (factory.shouldBeRebuilt(config) || !keystoreTimes().equals(keystoreTimes)) {
            try {
                load();
                reloadFailed = false;
            } catch (KafkaException | IllegalArgumentException e) {
                LOG.log(reloadFailed ? Level.DEBUG : Level.WARNING, "A changed keystore or truststore cannot be loaded, so the previous one stays in"
                        + " use. Replace the file: " + reasons(e));
                reloadFailed = true;
            }
        }
        return factory;
    }

    /** The handshake begins with the first write. */
    public TlsChannel open(SocketChannel socket, String host, int port) throws SSLException {
        SSLEngine engine = current().createClientSslEngine(host, port, verifiesHost ? "HTTPS" : null);
        if (HOST_NAME.matcher(host).matches()) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            engine.setSSLParameters(parameters);
        }
        engine.beginHandshake();
        return new TlsChannel(socket, engine);
    }

    SSLContext context() {
        return current().sslContext();
    }
}
