package org.milena.broker.network.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.Provider;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.protocol.tls.Pem;

/** The static TLS configuration of one listener, checked. It builds the listener's contexts. Immutable. */
final class TlsSettings {

    static final String KEYSTORE_LOCATION = "ssl.keystore.location";

    private static final Logger LOG = System.getLogger(TlsSettings.class.getName());
    private static final Set<String> BORINGSSL_KEY_ALGORITHMS = Set.of("RSA", "EC");

    /** Resolves the value of a key that names an algorithm or a provider. */
    @FunctionalInterface
    private interface Lookup<T> {
        T find(String name) throws GeneralSecurityException;
    }

    private final ListenerConfig config;
    /** If so, whatever needs the JDK is an error and no reason to fall back. */
    private final boolean boringSslDemanded;
    private final TlsProvider provider;
    private final List<String> protocols;
    private final ClientAuth clientAuth;
    private final Provider jsse;
    private final SecureRandom random;

    /** @throws ConfigException names the key that cannot be followed */
    TlsSettings(BrokerConfig broker, ListenerConfig config) {
        this.config = config;
        this.boringSslDemanded = broker.text(TlsProvider.KEY).equals("boringssl");
        this.provider = chooseProvider(broker);
        this.protocols = enabledProtocols();
        this.clientAuth = chooseClientAuth();
        this.jsse = resolve("ssl.provider", name -> SSLContext.getInstance("TLS", name).getProvider());
        this.random = resolve("ssl.secure.random.implementation", SecureRandom::getInstance);
        resolve("ssl.keymanager.algorithm", KeyManagerFactory::getInstance);
        resolve("ssl.trustmanager.algorithm", TrustManagerFactory::getInstance);
    }

    /** BoringSSL ignores a choice of TLS 1.3 cipher suites, and has its own random numbers. */
    private TlsProvider chooseProvider(BrokerConfig broker) {
        Optional<String> needsJdk = Stream.of("ssl.provider", "ssl.secure.random.implementation").filter(this::hasText).findFirst()
                .or(() -> Optional.of("ssl.cipher.suites").filter(key -> !config.list(key).isEmpty())).map(config::decidingName);
        if (needsJdk.isPresent() && boringSslDemanded) {
            throw new ConfigException(needsJdk.get() + " needs the JDK's TLS implementation. Remove it, or set " + TlsProvider.KEY + " to auto");
        }
        return needsJdk.isPresent() ? TlsProvider.JDK : TlsProvider.of(broker);
    }

    private List<String> enabledProtocols() {
        String key = "ssl.enabled.protocols";
        List<String> listed = config.list(key).isEmpty() ? TlsProvider.PROTOCOLS : config.list(key);
        List<String> enabled = TlsProvider.PROTOCOLS.stream().filter(listed::contains).toList();
        if (enabled.isEmpty()) {
            throw new ConfigException(config.decidingName(key), listed, "It must include TLSv1.2 or TLSv1.3");
        }
        if (!enabled.containsAll(listed)) {
            LOG.log(Level.WARNING, "{0} lists obsolete TLS versions. Listener {1} accepts only {2}. Remove the others from the list.",
                    config.decidingName(key), config.name(), enabled);
        }
        return enabled;
    }

    private ClientAuth chooseClientAuth() {
        String key = "ssl.client.auth";
        ClientAuth chosen = switch (config.text(key).toLowerCase(Locale.ROOT)) {
            case "required" -> ClientAuth.REQUIRE;
            case "requested" -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
        if (chosen != ClientAuth.NONE && config.usesSasl() && config.decidingName(key).equals(key)) { // KIP-684
            LOG.log(Level.WARNING, "As in Kafka, ssl.client.auth does not apply to the SASL_SSL listener {0}, which requests no client certificates. "
                    + "Set {1} to choose.", config.name(), prefixed(key));
            return ClientAuth.NONE;
        }
        return chosen;
    }

    /** Null if the key is not set. */
    private <T> T resolve(String key, Lookup<T> lookup) {
        try {
            return hasText(key) ? lookup.find(config.text(key)) : null;
        } catch (GeneralSecurityException e) {
            throw new ConfigException(config.decidingName(key), config.text(key), "This JVM does not provide it");
        }
    }

    private boolean hasText(String key) {
        return config.text(key) != null && !config.text(key).isEmpty();
    }

    private boolean hasSecret(String key) {
        return config.password(key) != null && !config.password(key).isEmpty();
    }

    /** The name of a key with this listener's prefix. */
    String prefixed(String key) {
        return "listener.name." + config.name().toLowerCase(Locale.ROOT) + "." + key;
    }

    ClientAuth clientAuth() {
        return clientAuth;
    }

    StoreSource keystore() {
        String key = "ssl.keystore.key";
        String chain = "ssl.keystore.certificate.chain";
        if (hasSecret(key) != hasSecret(chain) || hasSecret(key) == hasText(KEYSTORE_LOCATION)) {
            throw new ConfigException("Listener " + config.name() + " uses TLS and needs either " + KEYSTORE_LOCATION + ", or both " + key + " and "
                    + chain + ". Set them in milena.properties, or with the prefix milena.");
        }
        StoreSource store = hasSecret(key)
                ? new StoreSource.Inline(config.decidingName(key) + " and " + config.decidingName(chain),
                        config.password(key) + config.password(chain))
                : new StoreSource.ConfiguredFile(config.decidingName(KEYSTORE_LOCATION), config.text(KEYSTORE_LOCATION));
        if (!hasText(Pem.KEY_LOCATION)) {
            return store;
        }
        return new StoreSource.WithKeyFile(store,
                new StoreSource.ConfiguredFile(config.decidingName(Pem.KEY_LOCATION), config.text(Pem.KEY_LOCATION)),
                isOverridden(hasSecret(key) ? key : KEYSTORE_LOCATION) && !isOverridden(Pem.KEY_LOCATION));
    }

    private boolean isOverridden(String key) {
        return !config.decidingName(key).equals(key);
    }

    Optional<StoreSource> truststore() {
        String inline = "ssl.truststore.certificates";
        String location = "ssl.truststore.location";
        if (hasSecret(inline) && hasText(location)) {
            throw new ConfigException("Listener " + config.name() + " has both " + config.decidingName(location) + " and "
                    + config.decidingName(inline) + ". Remove one of them");
        }
        if (hasSecret(inline)) {
            return Optional.of(new StoreSource.Inline(config.decidingName(inline), config.password(inline)));
        }
        return hasText(location) ? Optional.of(new StoreSource.ConfiguredFile(config.decidingName(location), config.text(location)))
                : Optional.empty();
    }

    /**
     * The caller must release the context.
     *
     * @param trust null for the JVM's default authorities
     */
    SslContext newContext(ServerKeys keys, TrustManagerFactory trust) throws GeneralSecurityException, SSLException {
        TlsProvider chosen = BORINGSSL_KEY_ALGORITHMS.containsAll(keys.algorithms()) ? provider : TlsProvider.JDK;
        if (chosen != provider && boringSslDemanded) {
            throw new KeyException("BoringSSL needs an RSA or EC key. Set " + TlsProvider.KEY + " to auto");
        }
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(config.text("ssl.keymanager.algorithm"));
        if (chosen == TlsProvider.BORINGSSL) { // otherwise every handshake would parse the key again
            keyManagers = new OpenSslCachingX509KeyManagerFactory(keyManagers);
        }
        SslContextBuilder builder = chosen.configure(SslContextBuilder.forServer(keys.init(keyManagers)))
                .protocols(protocols).clientAuth(clientAuth).trustManager(trust).sslContextProvider(jsse).secureRandom(random);
        List<String> suites = config.list("ssl.cipher.suites");
        if (suites.isEmpty()) {
            return builder.build();
        }
        SslContext context = builder.ciphers(suites).build();
        try {
            context.newEngine(UnpooledByteBufAllocator.DEFAULT); // only an engine checks the names; the JDK's needs no release
            return context;
        } catch (IllegalArgumentException e) {
            throw new ConfigException(config.decidingName("ssl.cipher.suites"), suites, e.getMessage());
        }
    }
}
