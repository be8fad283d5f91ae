package org.milena.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.services.ServiceKeys;

/** Finds the HTTP or HTTPS address of this application server, for which Jakarta EE has no API. */
public final class WebAddress {

    private static final String ADVERTISED_URL = ServiceKeys.ADVERTISED_URL;
    private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0");

    private WebAddress() {
    }

    /**
     * The URL at which other servers and the console reach the service, without a trailing slash: the setting {@code advertised.url}, or else
     * the server's listener, with the host's address if it listens on all interfaces.
     *
     * @param contextPath such as {@code /milena-connect}
     */
    public static URI advertised(ServiceSettings settings, String contextPath) {
        return Urls.setting(settings, ADVERTISED_URL).orElseGet(() -> {
            try {
                return url(WebListener.ofThisServer(), () -> hostAddress(settings), contextPath);
            } catch (IOException e) {
                throw unknown(settings, e);
            }
        });
    }

    /** The URL of a path on this server, for a client on the same machine. If the listener is unknown, {@code advertised.url} names the server. */
    static URI local(ServiceSettings settings, String path) {
        try {
            return url(WebListener.ofThisServer(), InetAddress.getLoopbackAddress()::getHostAddress, path);
        } catch (IOException e) {
            return Urls.setting(settings, ADVERTISED_URL).orElseThrow(() -> unknown(settings, e)).resolve(path);
        }
    }

    private static ConfigException unknown(ServiceSettings settings, IOException cause) {
        return new ConfigException("The application server's address is unknown (" + cause.getMessage() + "). Set "
                + settings.fullKey(ADVERTISED_URL));
    }

    private static String hostAddress(ServiceSettings settings) {
        try {
            return InetAddress.getLocalHost().getHostAddress();
        } catch (UnknownHostException e) {
            throw new ConfigException("The name of this host cannot be resolved (" + e.getMessage() + "). Set " + settings.fullKey(ADVERTISED_URL));
        }
    }

    private static URI url(WebListener listener, Supplier<String> forWildcard, String path) {
        String host = WILDCARDS.contains(listener.host()) ? forWildcard.get() : listener.host();
        try {
            return new URI(listener.scheme(), null, host, listener.port(), path, null, null);
        } catch (URISyntaxException e) {
            throw new ConfigException("The application server's address is not valid in a URL: " + e.getMessage());
        }
    }
}
