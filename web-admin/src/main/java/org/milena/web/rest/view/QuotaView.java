package org.milena.web.rest.view;

import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.broker.api.security.QuotaOperations.Quota;

/** The limits of one entity, by Kafka's entity types and quota keys. */
public record QuotaView(Map<String, String> entity, Map<String, Number> limits) {

    public static QuotaView of(Quota quota) {
        Map<String, Number> limits = new LinkedHashMap<>();
        quota.limits().forEach((type, limit) -> limits.put(type.key(), limit == limit.longValue() ? (Number) limit.longValue() : limit));
        return new QuotaView(quota.entity().names(), limits);
    }
}
