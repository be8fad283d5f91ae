package org.milena.client.security;

import java.lang.System.Logger.Level;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Creates TLS connections with Kafka's own engine factory. New connections use a keystore or truststore file that has changed. Thread-safe. */
public final class TlsEngines {

    private static final System.Logger LOG = System.getLogger(TlsEngines.class.getName());
    private static final String IDENTIFICATION = SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG;

    /** DNS labels, of which the last is not a number. The JDK by itself sends no SNI for a name without a dot. */
    private static final Pattern HOST_NAME = Pattern.compile("(?:\\p{Alnum}(?:[\\p{Alnum}-]{0,61}\\p{Alnum})?\\.)*"
            + "\\p{Alpha}(?:[\\p{Alnum}-]{0,61}\\p{Alnum})?");

    private final Map<String, Object> config;
    private final boolean verifiesHost;
    private DefaultSslEngineFactory factory;
    private boolean reloadFailed;

    /** @throws IllegalArgumentException if a key is unknown, or a store cannot be loaded */
    TlsEngines(Map<String, String> ssl) {
        ConfigDef known = new ConfigDef().withClientSslSupport();
        for (String key : ssl.keySet()) {
            SecurityConfig.check(known.names().contains(key) && !key.equals(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG),
                    key + " is not supported. Correct or remove it");
        }
        String identification = ssl.getOrDefault(IDENTIFICATION, "https");
        SecurityConfig.check(identification.matches("(?i)https|none|"), IDENTIFICATION + " must be https, none or empty, not " + identification);
        verifiesHost = identification.equalsIgnoreCase("https");
        try {
            config = new HashMap<>(known.parse(ssl));
            factory = load();
        } catch (KafkaException | IllegalArgumentException e) {
            throw new IllegalArgumentException("The ssl.* configuration is invalid: " + reasons(e) + ". Check the paths, types and passwords."
                    + " A PEM key must be PKCS#8, which \"openssl pkcs8 -topk8 -nocrypt\" writes", e);
        }
    }

    private DefaultSslEngineFactory load() {
        DefaultSslEngineFactory loaded = new DefaultSslEngineFactory();
        loaded.configure(config);
        loaded.createClientSslEngine("localhost", 0, null); // rejects unknown protocols and cipher suites
        return loaded;
    }

    private static String reasons(Throwable failure) {
        return failure.getCause() == null ? failure.toString() : failure.getMessage() + ": " + reasons(failure.getCause());
    }

    private synchronized DefaultSslEngineFactory current() {
        if (factory.shouldBeRebuilt(config)) {
            try {
                factory = load();
                reloadFailed = false;
            } catch (KafkaException e) {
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

    SSLSocketFactory socketFactory() {
        return current().sslContext().getSocketFactory();
    }
}
