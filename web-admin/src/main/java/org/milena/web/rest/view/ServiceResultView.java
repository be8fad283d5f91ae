package org.milena.web.rest.view;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of a service operation. Each operation has some of the members; a failure has {@code error} and {@code message}. */
public record ServiceResultView(Optional<Map<String, String>> properties, Optional<String> username, Optional<String> password,
                                Optional<Integer> replicationFactor, Optional<String> clusterId, Optional<String> name, Optional<String> role,
                                Optional<String> grant, Optional<List<String>> rights, Optional<String> origin, Optional<String> address,
                                Optional<List<String>> allowed, Optional<String> error, Optional<String> message, Optional<Long> retryAfterMs,
                                Optional<Boolean> certificateRequired, Optional<String> stage, Optional<List<Integer>> olderBrokers,
                                Optional<Boolean> keyOrigins, Optional<List<String>> jobs, Optional<String> restoredPoint) {

    public static ServiceResultView of(Map<String, Object> result) {
        return new ServiceResultView(member(result, "properties"), member(result, "username"), member(result, "password"),
                member(result, "replicationFactor"), member(result, "clusterId"), member(result, "name"), member(result, "role"),
                member(result, "grant"), member(result, "rights"), member(result, "origin"), member(result, "address"),
                member(result, "allowed"), member(result, "error"), member(result, "message"), member(result, "retryAfterMs"),
                member(result, "certificateRequired"), member(result, "stage"), member(result, "olderBrokers"), member(result, "keyOrigins"),
                member(result, "jobs"), member(result, "restoredPoint"));
    }

    @SuppressWarnings("unchecked")
    private static <T> Optional<T> member(Map<String, Object> result, String name) {
        return Optional.ofNullable((T) result.get(name));
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ServiceResultView";
    }
}
