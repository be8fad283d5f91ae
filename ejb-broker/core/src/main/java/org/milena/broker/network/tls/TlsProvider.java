package org.milena.broker.network.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.BrokerConfig;

/**
 * The TLS implementations, and the protocol versions and cipher suites that the broker uses by default. A context of {@link #BORINGSSL} and its
 * engines hold native memory and the class loader: release every context with {@code ReferenceCountUtil.release}, and remove every handler from
 * its pipeline before the event loops stop.
 */
public enum TlsProvider {

    JDK(SslProvider.JDK),
    BORINGSSL(SslProvider.OPENSSL_REFCNT);

    static final String KEY = "milena.tls.provider";
    static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    static final List<String> TLS13_CIPHER_SUITES = List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private static final Logger LOG = System.getLogger(TlsProvider.class.getName());
    /** Only authenticated encryption with forward secrecy, the cheapest first. */
    private static final List<String> CIPHER_SUITES = Stream.concat(TLS13_CIPHER_SUITES.stream(), Stream.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256")).toList();
    private static final int CACHED_SESSIONS = 1_024;

    private final SslProvider netty;

    TlsProvider(SslProvider netty) {
        this.netty = netty;
    }

    /**
     * The provider that {@code milena.tls.provider} selects. It may load the native library, so call it only when TLS is needed.
     *
     * @throws ConfigException if BoringSSL is demanded and cannot be loaded
     */
    public static TlsProvider of(BrokerConfig config) {
        String choice = config.text(KEY);
        if (choice.equals("jdk")) {
            return JDK;
        }
        if (NativeCalls.get(() -> OpenSsl.isAvailable())) { // The lambda initializes the class, and so loads the library, on that thread.
            return BORINGSSL;
        }
        if (choice.equals("boringssl")) {
            throw new ConfigException(KEY, choice, "BoringSSL cannot be loaded (" + OpenSsl.unavailabilityCause() + "). Use auto or jdk");
        }
        LOG.log(Level.INFO, "BoringSSL cannot be loaded ({0}). TLS uses the implementation of the JDK, which needs more CPU",
                String.valueOf(OpenSsl.unavailabilityCause()));
        return JDK;
    }

    /** Sets this provider, TLS 1.3 and 1.2, and the default cipher suites, for a server or a client. */
    public SslContextBuilder configure(SslContextBuilder builder) {
        return builder.sslProvider(netty).protocols(PROTOCOLS).ciphers(CIPHER_SUITES, SupportedCipherSuiteFilter.INSTANCE)
                .sessionCacheSize(CACHED_SESSIONS);
    }
}
