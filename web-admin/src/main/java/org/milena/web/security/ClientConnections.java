package org.milena.web.security;

import java.util.List;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.broker.api.operation.Caller;

/**
 * The connections of one client to this broker.
 *
 * @param plaintext its listener does not use TLS
 */
public record ClientConnections(String listener, String principal, String address, String clientId, int count, boolean anonymous,
                                boolean plaintext) {

    /** Leaves out connections that are still authenticating. */
    public static List<ClientConnections> of(List<Listener> listeners, List<Source> sources) {
        return listeners.stream().flatMap(listener -> sources.stream()
                .filter(source -> source.listener().equals(listener.name()) && (listener.admitsAnonymous() || !isAnonymous(source)))
                .map(source -> new ClientConnections(listener.name(), Typed.USER + source.user(), source.address(), source.clientId(),
                        source.connections(), isAnonymous(source), !listener.usesTls()))).toList();
    }

    private static boolean isAnonymous(Source source) {
        return source.user().equals(Caller.ANONYMOUS);
    }

    public boolean isInsecure() {
        return anonymous || plaintext;
    }
}
