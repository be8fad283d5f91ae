package org.milena.service;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The lifetime of the logins of a service's connectors or queries. A job's first login begins it, and only the service knows when it ends. Each
 * method may call the broker, and throws {@link BrokerUnavailableException} while that cannot be reached. Thread-safe.
 */
public final class JobLogins {

    /** For a cluster that has no logins for jobs, such as Apache Kafka. */
    static final JobLogins NONE = new JobLogins((operation, job) -> Map.of("stage", Stage.BOUND.name(), "jobs", List.of()));

    /** How far the service has moved from the logins of release 0.3, which outlive their jobs. */
    public enum Stage {
        /** The brokers issue unbound logins. */
        UNBOUND,
        /** New logins are bound to their jobs, and unbound ones are still accepted. */
        SWITCHING,
        /** Unbound logins are refused. */
        BOUND
    }

    private final BiFunction<String, String, Map<String, Object>> broker;
    private volatile boolean bound;

    /** @param broker calls an operation with a job or null */
    JobLogins(BiFunction<String, String, Map<String, Object>> broker) {
        this.broker = broker;
    }

    /** Has the brokers bind all further logins to their jobs. The result is {@link Stage#UNBOUND} until all brokers can do that. */
    public Stage bind() {
        return stageAfter("bind-logins");
    }

    /** Call it when the running jobs have switched to bound logins. */
    public Stage refuseUnbound() {
        return stageAfter("refuse-unbound-logins");
    }

    /** The jobs that have bound logins. */
    public List<String> jobs() {
        return ((List<?>) call("jobs", null).get("jobs")).stream().map(String.class::cast).toList();
    }

    /** Whether a broker of release 0.3 is registered, or has answered this call. It is false in a new cluster, even before logins are bound. */
    public boolean hasOlderBrokers() {
        Map<String, Object> result = call("jobs", null);
        return result.get("olderBrokers") instanceof List<?> brokers ? !brokers.isEmpty() : Stage.UNBOUND.name().equals(result.get("stage"));
    }

    /** Whether no server of release 0.4 can join any more, which could not resume a query whose checkpoints have the origins of keys. */
    public boolean allowsKeyOrigins() {
        return Boolean.TRUE.equals(call("jobs", null).get("keyOrigins"));
    }

    /** Revokes the job's logins. A later job of the same name gets different ones. */
    public void end(String job) {
        call("end-job", job);
    }

    private Stage stageAfter(String operation) {
        Stage stage = bound ? Stage.BOUND : Stage.valueOf((String) call(operation, null).get("stage"));
        bound = stage == Stage.BOUND;
        return stage;
    }

    private Map<String, Object> call(String operation, String job) {
        try {
            return broker.apply(operation, job);
        } catch (IllegalArgumentException unknownToAnEarlierRelease) {
            return Map.of("stage", Stage.UNBOUND.name(), "jobs", List.of());
        }
    }
}
