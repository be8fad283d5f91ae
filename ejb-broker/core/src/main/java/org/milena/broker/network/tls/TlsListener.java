package org.milena.broker.network.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;

/**
 * The current TLS context of one listener. A new keystore or truststore replaces the context only if it is valid, and each is reloaded whatever
 * the state of the other. Open connections keep their context, which is freed with the last of them.
 *
 * <p>{@link #reload} reads files and is called by one thread at a time. The other methods may be called by any thread.
 */
final class TlsListener implements AutoCloseable {

    private static final Logger LOG = System.getLogger(TlsListener.class.getName());

    private final ListenerConfig config;
    private final TlsSettings settings;
    private final PrincipalRules rules;
    private final BrokerClock clock;
    private final StoreSource configuredKeystore;
    private final Optional<StoreWatcher> truststore;
    private StoreWatcher keystore;
    /** The keystore that a dynamic config has selected and that could not be loaded yet; else null. */
    private StoreWatcher requested;
    private volatile TrustManagerFactory trust;
    private final LogThrottle expiryWarnings = new LogThrottle(Duration.ofDays(1));
    private final LogThrottle expiredErrors = new LogThrottle(Duration.ofHours(1));
    private volatile ServerKeys keys;
    private volatile boolean reloadFailed;
    /** Guarded by this, so that no engine is created from a released context. */
    private SslContext context;
    private boolean closed;

    /**
     * @param config  without dynamic values
     * @param current with dynamic values
     * @throws ConfigException names the key, the file and the cause
     */
    TlsListener(ListenerConfig config, BrokerConfig current, BrokerClock clock) {
        this.config = config;
        this.clock = clock;
        this.settings = new TlsSettings(current, config);
        this.rules = new PrincipalRules(config);
        this.configuredKeystore = settings.keystore();
        this.truststore = settings.truststore().map(this::watcher);
        truststore.ifPresent(watcher -> watcher.load(content -> trust = KeyStores.trustManagers(content, config)));
        if (truststore.isEmpty() && settings.clientAuth() != ClientAuth.NONE) {
            LOG.log(Level.WARNING, "Listener {0} has no truststore, so it accepts client certificates of every authority that the JVM trusts. "
                    + "Set ssl.truststore.location.", config.name());
        }
        loadFirstKeystore(selectedKeystore(current));
        LOG.log(Level.INFO, "Listener {0} uses TLS by {1}, with {2}. {3}", config.name(),
                context.sessionContext() instanceof OpenSslSessionContext ? "BoringSSL" : "the JDK", keystore.source(), keys.describe());
        warnOfExpiry();
    }

    private void loadFirstKeystore(StoreSource selected) {
        keystore = watcher(selected);
        try {
            keystore.load(content -> use(firstKeys(selected, content), trust));
        } catch (ConfigException e) {
            if (selected.equals(configuredKeystore)) {
                throw e;
            }
            LOG.log(Level.WARNING, "{0}. The listener uses {1} instead. Correct or delete the dynamic config.", e.getMessage(), configuredKeystore);
            requested = keystore;
            loadFirstKeystore(configuredKeystore);
        }
    }

    private StoreWatcher watcher(StoreSource source) {
        return new StoreWatcher(config.name(), source);
    }

    /** The one name under which the keystore can be set dynamically. */
    String dynamicKey() {
        return settings.prefixed(TlsSettings.KEYSTORE_LOCATION);
    }

    private StoreSource selectedKeystore(BrokerConfig current) {
        String location = current.perBroker().get(dynamicKey());
        return location == null ? configuredKeystore : configuredKeystore.replacedBy(dynamicKey(), location.trim());
    }

    /**
     * Reads the keystore that {@code proposed} selects, and changes nothing.
     *
     * @throws ConfigException if the listener would not use it
     */
    void validate(BrokerConfig proposed) {
        StoreSource source = selectedKeystore(proposed);
        watcher(source).load(content -> successor(source, content));
    }

    /** Follows the files and the dynamic config. Blocks on the disk. */
    void reload(BrokerConfig current) {
        truststore.ifPresent(watcher -> watcher.poll(content -> use(keys, KeyStores.trustManagers(content, config))));
        ServerKeys before = keys;
        StoreSource selected = selectedKeystore(current);
        if (selected.equals(keystore.source())) {
            requested = null;
        } else if (requested == null || !selected.equals(requested.source())) {
            requested = watcher(selected);
        }
        if (requested != null && requested.poll(content -> use(successor(selected, content), trust))) {
            keystore = requested;
            requested = null;
        } else {
            keystore.poll(this::renew);
        }
        reloadFailed = keystore.hasRejected() || requested != null && requested.hasRejected()
                || truststore.filter(StoreWatcher::hasRejected).isPresent();
        if (keys != before) {
            LOG.log(Level.INFO, "Listener {0} has a new certificate. {1}", config.name(), keys.describe());
        }
        warnOfExpiry();
    }

    private ServerKeys successor(StoreSource source, byte[] content) throws GeneralSecurityException {
        ServerKeys next = new ServerKeys(content, config, now());
        if (source.isDynamic()) {
            keys.checkSuccessor(next, config);
        }
        return next;
    }

    /** A dynamic keystore is compared with the configured one, so that a restart does not activate a keystore that was refused. */
    private ServerKeys firstKeys(StoreSource source, byte[] content) throws GeneralSecurityException {
        ServerKeys first = new ServerKeys(content, config, now());
        Optional<ServerKeys> configured = source.isDynamic() ? configuredKeys() : Optional.empty();
        if (configured.isPresent()) {
            configured.get().checkSuccessor(first, config);
        }
        return first;
    }

    /** Empty if they cannot be used, which is normal once a dynamic keystore has replaced an expiring one. */
    private Optional<ServerKeys> configuredKeys() {
        try {
            return Optional.of(new ServerKeys(configuredKeystore.read(), config, now()));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** A replaced file is used even if it drops names, because a restart would use it too. */
    private void renew(byte[] content) throws GeneralSecurityException, SSLException {
        ServerKeys next = new ServerKeys(content, config, now());
        List<String> missing = keys.namesMissingIn(next);
        use(next, trust);
        if (!missing.isEmpty()) {
            LOG.log(Level.WARNING, "The new certificate of listener {0} no longer has the names {1}, so clients that connect by them will reject it. "
                    + "If they are still in use, put a certificate with these names in {2}.", config.name(), missing, keystore.source());
        }
    }

    private void use(ServerKeys newKeys, TrustManagerFactory newTrust) throws GeneralSecurityException, SSLException {
        replaceContext(settings.newContext(newKeys, newTrust));
        keys = newKeys;
        trust = newTrust;
    }

    private synchronized void replaceContext(SslContext next) {
        ReferenceCountUtil.release(closed ? next : context);
        context = closed ? null : next;
    }

    private void warnOfExpiry() {
        Certificate certificate = certificate();
        Instant now = now();
        if (!certificate.needsRenewal(now)) {
            expiryWarnings.reset();
            expiredErrors.reset();
            return;
        }
        boolean hasExpired = now.isAfter(certificate.notAfter());
        LogThrottle throttle = hasExpired ? expiredErrors : expiryWarnings;
        if (throttle.tryAcquire(now.toEpochMilli())) {
            LOG.log(hasExpired ? Level.ERROR : Level.WARNING,
                    "The certificate {0} of listener {1} {2} at {3}, after which clients cannot connect. Renew it in {4}.",
                    certificate.subject(), config.name(), hasExpired ? "expired" : "expires", certificate.notAfter(), keystore.source());
        }
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }

    /** The certificate of the listener's chains that expires first. */
    Certificate certificate() {
        X509Certificate first = keys.firstToExpire();
        return new Certificate(config.name(), ServerKeys.subject(first), first.getNotBefore().toInstant(), first.getNotAfter().toInstant(),
                reloadFailed);
    }

    /** See {@link ClientTrust}. */
    String clientTrust() {
        return ClientTrust.pem(keys.certificates(), trust);
    }

    String name() {
        return config.name();
    }

    synchronized SslHandler newHandler(ByteBufAllocator allocator) {
        if (closed) {
            throw new IllegalStateException("the broker is stopping");
        }
        return context.newHandler(allocator);
    }

    /**
     * Null if the client may connect without a certificate and has none, or if SASL names the principal.
     *
     * @throws SslAuthenticationException if the connection must be closed
     */
    KafkaPrincipal principal(SSLSession session) {
        if (config.usesSasl() || settings.clientAuth() == ClientAuth.NONE) {
            return null;
        }
        try {
            return rules.principal(session.getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException e) {
            if (settings.clientAuth() == ClientAuth.REQUIRE) {
                throw new SslAuthenticationException("the client has no certificate");
            }
            return null;
        }
    }

    @Override
    public synchronized void close() {
        replaceContext(null);
        closed = true;
    }
}
