package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.LoginEvent;
import org.milena.broker.network.tls.TlsListeners;

/** The logins on each listener that uses TLS or SASL. Without such a listener there are no series. */
record AuthenticationMetrics(Authentication authentication, TlsListeners tls) implements MultiCollector {

    private static final String KAFKA = "kafka_server_socket_server_metrics_";
    private static final List<String> ABANDONED = List.of("timeout", "disconnected");
    private static final List<Counter> COUNTERS = List.of(
            new Counter(LoginEvent.AUTHENTICATED, KAFKA + "successful_authentication", "Connections that have authenticated"),
            new Counter(LoginEvent.AUTHENTICATED_WITHOUT_REAUTH, KAFKA + "successful_authentication_no_reauth",
                    "Connections that have authenticated and whose client does not support re-authentication"),
            new Counter(LoginEvent.FAILED, KAFKA + "failed_authentication", "Connections whose authentication has failed"),
            new Counter(LoginEvent.REAUTHENTICATED, KAFKA + "successful_reauthentication", "Successful re-authentications"),
            new Counter(LoginEvent.REAUTHENTICATION_FAILED, KAFKA + "failed_reauthentication", "Failed re-authentications"),
            new Counter(LoginEvent.REVOKED, "milena_revoked_connections_closed", "Connections closed because their credential was revoked"));

    private record Counter(LoginEvent event, String name, String help) {
    }

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        for (String listener : authentication.listeners()) {
            COUNTERS.forEach(counter -> out.counter(counter.name, counter.help, count(listener, counter.event), "listener", listener));
            // Kafka's name has no _total, which a counter would add.
            out.gauge(KAFKA + "expired_connections_killed_count", "Connections closed because their session had expired",
                    authentication.count(listener, LoginEvent.EXPIRED), "listener", listener);
        }
        if (!authentication.listeners().isEmpty()) {
            out.gauge("milena_unauthenticated_connections", "Connections that are logging in", authentication.unauthenticatedCount());
        }
        return out.build();
    }

    /** As in Kafka, a TLS handshake that was refused is a failed authentication. */
    private long count(String listener, LoginEvent event) {
        long refusedHandshakes = event != LoginEvent.FAILED ? 0 : tls.failures().stream()
                .filter(failure -> failure.listener().equals(listener) && !ABANDONED.contains(failure.reason()))
                .mapToLong(TlsListeners.FailureCount::count).sum();
        return authentication.count(listener, event) + refusedHandshakes;
    }
}
