package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.quota.QuotaManager;

/** The use of quotas, for a bounded number of clients. There is no series before a quota is used. */
record QuotaMetrics(QuotaManager quotas) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        Set<List<String>> seen = new HashSet<>();
        for (ThrottledClient client : quotas.busiest()) {
            String[] labels = client.ip() != null ? new String[] {"resource", resource(client.type()), "ip", client.ip()}
                    : new String[] {"resource", resource(client.type()), "user", Objects.toString(client.user(), ""),
                        "clientId", Objects.toString(client.clientId(), "")};
            if (seen.add(List.of(labels))) { // An empty name has the same label as none, and a duplicate would fail the scrape.
                out.gauge("kafka_server_quota_throttle_time", "The latest throttle time of the quota window, in milliseconds",
                        client.throttleTimeMs(), labels);
                out.gauge("kafka_server_quota_" + rateName(client.type()), "The measured use, in the unit of the quota", client.rate(), labels);
            }
        }
        for (QuotaType type : QuotaType.values()) {
            if (quotas.throttleCount(type) > 0) {
                out.counter("milena_quota_throttles", "Requests and connections that a quota has throttled", quotas.throttleCount(type),
                        "resource", resource(type));
            }
        }
        return out.build();
    }

    private static String resource(QuotaType type) {
        return switch (type) {
            case PRODUCER_BYTE_RATE -> "Produce";
            case CONSUMER_BYTE_RATE -> "Fetch";
            case REQUEST_PERCENTAGE -> "Request";
            case CONTROLLER_MUTATION_RATE -> "ControllerMutation";
            case CONNECTION_CREATION_RATE -> "Connection";
        };
    }

    private static String rateName(QuotaType type) {
        return switch (type) {
            case PRODUCER_BYTE_RATE, CONSUMER_BYTE_RATE -> "byte_rate";
            case REQUEST_PERCENTAGE -> "request_time";
            case CONTROLLER_MUTATION_RATE -> "mutation_rate";
            case CONNECTION_CREATION_RATE -> "connection_accept_rate";
        };
    }
}
