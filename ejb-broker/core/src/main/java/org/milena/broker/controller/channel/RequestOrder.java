package org.milena.broker.controller.channel;

import java.util.HashMap;
import java.util.Map;
import org.milena.protocol.PrivateApiKey;

/**
 * Keeps the controller from acting on a request that a later one has overtaken. A broker gives up on a request after a while and sends another on a
 * new connection, but the first may still arrive. It could then let a replica count as in sync after its leader has heard "no" and gone on
 * without it.
 *
 * <p>Lives for one epoch of the controller, on its serial executor.
 */
public final class RequestOrder {

    /**
     * Where a request stands among those of its sender.
     *
     * @param controllerEpoch of the controller that it is meant for
     * @param number          rises with each request of this start of the broker
     */
    public record Stamp(int broker, long incarnation, long controllerEpoch, long number) {
    }

    private record Sender(int broker, long incarnation, PrivateApiKey api) {
    }

    private final long controllerEpoch;
    private final Map<Sender, Long> latest = new HashMap<>();

    public RequestOrder(long controllerEpoch) {
        this.controllerEpoch = controllerEpoch;
    }

    /** Whether the request is for this controller and its sender's latest of that kind; no earlier one is admitted afterwards. */
    public boolean admit(PrivateApiKey api, Stamp stamp) {
        Sender sender = new Sender(stamp.broker, stamp.incarnation, api);
        if (stamp.controllerEpoch != controllerEpoch || stamp.number <= latest.getOrDefault(sender, -1L)) {
            return false;
        }
        latest.put(sender, stamp.number);
        return true;
    }
}
