package org.milena.broker.network.tls;

import io.netty.channel.socket.SocketChannel;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.network.Encryption;
import org.milena.broker.time.BrokerClock;

/**
 * TLS for all listeners of a broker. Every accepted socket starts with a {@link ProtocolDetector}. On a plaintext connection it leaves nothing
 * behind. A TLS connection gets the listener's keys, or the brokers' own keys if its ClientHello names {@link InterBrokerAcceptor#SERVER_NAME}.
 * Without a TLS listener, no file is read and no native library is loaded.
 *
 * <p>Thread-safe. Close it after the server, to release the contexts.
 */
public final class TlsListeners implements Encryption, AutoCloseable {

    /** How many handshakes have failed on a listener for one reason. */
    public record FailureCount(String listener, String reason, long count) {
    }

    private static final Logger LOG = System.getLogger(TlsListeners.class.getName());
    private static final List<String> PROTECTING_KEYS = List.of(TlsSettings.KEYSTORE_LOCATION, "ssl.keystore.key", "ssl.key.location",
            "ssl.client.auth");

    private final CurrentBrokerConfig config;
    private final Map<String, Port> ports = new LinkedHashMap<>();

    /**
     * Loads the stores, and validates dynamic keystores from now on.
     *
     * @param interBroker empty on a standalone broker
     * @throws ConfigException names the key, the file and the cause
     */
    public TlsListeners(CurrentBrokerConfig config, Optional<InterBrokerAcceptor> interBroker, BrokerClock clock) {
        this.config = config;
        BrokerConfig current = config.get();
        BrokerConfig statics = current.with(Map.of(), Map.of());
        checkKeysWithoutTls(statics);
        try {
            for (ListenerConfig listener : statics.listenerConfigs()) {
                Optional<TlsListener> tls = listener.usesTls() ? Optional.of(NativeCalls.get(() -> new TlsListener(listener, current, clock)))
                        : Optional.empty();
                ports.put(listener.name(), new Port(listener.protocol(), tls, interBroker, statics.intValue("milena.authentication.timeout.ms"),
                        new HandshakeFailures(listener.name(), clock)));
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
        config.addValidator(this::validate);
    }

    /** An operator must not believe that a plaintext listener is protected. */
    private static void checkKeysWithoutTls(BrokerConfig statics) {
        List<ListenerConfig> plaintext = statics.listenerConfigs().stream().filter(listener -> !listener.usesTls()).toList();
        for (String key : PROTECTING_KEYS) {
            for (ListenerConfig listener : plaintext) {
                if (!listener.decidingName(key).equals(key)) {
                    throw new ConfigException(listener.decidingName(key) + " would have no effect, because the listener uses " + listener.protocol()
                            + ". Remove it, or change listener.security.protocol.map");
                }
            }
        }
    }

    @Override
    public void install(SocketChannel channel, String listener) {
        channel.pipeline().addLast(new ProtocolDetector(ports.get(listener)));
    }

    public boolean hasTlsListener() {
        return listeners().findAny().isPresent();
    }

    /** Returns a task to run every second. It does not block: it lets {@code executor} check the files, unless the last check is still running. */
    public Runnable reloadOn(Executor executor) {
        AtomicBoolean running = new AtomicBoolean();
        Runnable reload = () -> {
            try {
                listeners().forEach(listener -> listener.reload(config.get()));
            } finally {
                running.set(false);
            }
        };
        return () -> {
            try {
                if (running.compareAndSet(false, true)) {
                    executor.execute(reload);
                }
            } catch (RejectedExecutionException e) {
                LOG.log(Level.DEBUG, "The certificates are no longer reloaded, because the broker is stopping");
            }
        };
    }

    private void validate(BrokerConfig proposed, Collection<String> keys) {
        for (String key : keys) {
            if (key.endsWith(TlsSettings.KEYSTORE_LOCATION) && proposed.perBroker().containsKey(key)) {
                listeners().filter(listener -> listener.dynamicKey().equals(key)).findAny()
                        .orElseThrow(() -> new ConfigException(key + " does not name a TLS listener of this broker in lower case"))
                        .validate(proposed);
            }
        }
    }

    /** For each TLS listener, the certificate that expires first. */
    public List<Certificate> certificates() {
        return listeners().map(TlsListener::certificate).toList();
    }

    /** The certificates, in PEM form, with which a client can verify the TLS listener of this name on every broker. */
    public String clientTrust(String name) {
        return listeners().filter(listener -> listener.name().equals(name)).findAny().orElseThrow().clientTrust();
    }

    /** Only the reasons that have occurred. */
    public List<FailureCount> failures() {
        return ports.values().stream().flatMap(port -> port.failures().counts().stream()).toList();
    }

    private Stream<TlsListener> listeners() {
        return ports.values().stream().flatMap(port -> port.tls().stream());
    }

    @Override
    public void close() {
        listeners().forEach(listener -> NativeCalls.run(listener::close));
    }
}
