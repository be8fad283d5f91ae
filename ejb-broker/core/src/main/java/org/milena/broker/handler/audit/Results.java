package org.milena.broker.handler.audit;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Collects the error codes of one response, by the names that were given to {@link Changes}. */
public final class Results {

    private final Map<String, Short> errorCodes = new HashMap<>();
    private short others = Errors.NONE.code();

    Results() {
    }

    public void add(String name, short errorCode) {
        errorCodes.put(name, errorCode);
    }

    public void addPartition(String topic, int partition, short errorCode) {
        add(topic + "-" + partition, errorCode);
    }

    public void addConfigs(byte resourceType, String name, short errorCode) {
        add(AuditConfigFormat.resource(resourceType, name), errorCode);
    }

    /** Sets the result of all changes that have none of their own: the response's top-level error. */
    public Results others(short errorCode) {
        others = errorCode;
        return this;
    }

    short of(String name) {
        return errorCodes.getOrDefault(name, others);
    }
}
