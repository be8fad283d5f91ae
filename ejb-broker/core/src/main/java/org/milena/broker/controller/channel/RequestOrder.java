package org.milena.broker.controller.channel;

import java.util.HashMap;
import java.util.Map;
import org.milena.protocol.PrivateApiKey;

/**
 * Keeps the controller from acting on a request that a later one has overtaken. After a timeout, a broker sends its next request on a new
 * connection, but the earlier request may still arrive. A late ISR change could add a replica to the ISR after the leader has received a refusal
 * for the retry, and has committed records without that replica.
 *
 * <p>An instance lives for one controller epoch. Not thread-safe: it is used only on the executor that runs the controller's tasks one at a time.
 */
public final class RequestOrder {

    /**
     * The position of a request among the requests of its sender.
     *
     * @param incarnation     identifies one start of the broker, like Kafka's broker epoch
     * @param controllerEpoch the epoch of the controller that the request is meant for
     * @param number          increases with each request of this incarnation of the broker
     */
    public record Stamp(int broker, long incarnation, long controllerEpoch, long number) {
    }

    private record Sender(int broker, long incarnation, PrivateApiKey api) {
    }

    private final long controllerEpoch;
    private final Map<Sender, Long> lastNumberBySender = new HashMap<>();

    public RequestOrder(long controllerEpoch) {
        this.controllerEpoch = controllerEpoch;
    }

    /** Admits a request if it is meant for this controller epoch and is newer than all admitted requests of the same sender and API. */
    public boolean admit(PrivateApiKey api, Stamp stamp) {
        Sender sender = new Sender(stamp.broker, stamp.incarnation, api);
        if (stamp.controllerEpoch != controllerEpoch || stamp.number <= lastNumberBySender.getOrDefault(sender, -1L)) {
            return false;
        }
        lastNumberBySender.put(sender, stamp.number);
        return true;
    }
}
