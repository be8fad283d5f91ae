package org.milena.broker.controller.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.Peers;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.channel.ControllerMessages.Size;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;

/**
 * How many bytes each broker's logs hold, for {@link Placement}. Every broker tells the controller now and then, and a message that is lost is not
 * repeated. Called on the serial executor only.
 */
public final class BrokerSizes {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AdminContext context;
    private final Peers peers;
    private final BrokerClock clock;
    private final Map<Integer, Long> bytes = new HashMap<>();
    private long toldNanos;

    public BrokerSizes(AdminContext context, Peers peers, BrokerClock clock) {
        this.context = context;
        this.peers = peers;
        this.clock = clock;
        this.toldNanos = clock.nanoTime();
    }

    /** Tells the controller this broker's size, if it is time. */
    public void tell() {
        int controller = context.image().controllerId();
        if (controller < 0 || clock.nanoTime() - toldNanos < INTERVAL_NANOS) {
            return;
        }
        toldNanos = clock.nanoTime();
        Size own = new Size(context.config().get().nodeId(), context.logs().logs().stream().mapToLong(PartitionLog::size).sum());
        bytes.put(own.broker(), own.bytes());
        if (controller != own.broker()) {
            peers.send(controller, PrivateApiKey.REPORT_LOG_SIZE, ControllerMessages.write(own));
        }
    }

    /** Answers what another broker tells. */
    public Struct take(Struct request) {
        Size size = ControllerMessages.size(request);
        bytes.put(size.broker(), size.bytes());
        return ControllerMessages.answer(List.of(Errors.NONE));
    }

    /** Zero for a broker that has not told yet. */
    public long of(int broker) {
        return bytes.getOrDefault(broker, 0L);
    }
}
