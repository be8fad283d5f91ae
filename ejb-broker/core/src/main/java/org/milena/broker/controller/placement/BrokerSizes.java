package org.milena.broker.controller.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.message.ControllerResponseData;
import org.milena.protocol.message.ReportLogSizeRequestData;

/**
 * Tracks the total size of each broker's logs, for {@link Placement}. Every broker reports its size to the controller every ten seconds; a lost
 * report is not retried. Called only on the {@linkplain AdminContext#serial serial executor}.
 */
public final class BrokerSizes {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AdminContext context;
    private final InterBrokerSender peers;
    private final BrokerClock clock;
    private final Map<Integer, Long> bytesByBroker = new HashMap<>();
    private long lastReportNanos;

    public BrokerSizes(AdminContext context, InterBrokerSender peers, BrokerClock clock) {
        this.context = context;
        this.peers = peers;
        this.clock = clock;
        this.lastReportNanos = clock.nanoTime();
    }

    /** Reports this broker's size to the controller, if the interval has passed. */
    public void reportIfDue() {
        int controller = context.image().controllerId();
        if (controller < 0 || clock.nanoTime() - lastReportNanos < INTERVAL_NANOS) {
            return;
        }
        lastReportNanos = clock.nanoTime();
        ReportLogSizeRequestData own = new ReportLogSizeRequestData().setBroker(context.config().get().nodeId())
                .setBytes(context.logs().logs().stream().mapToLong(PartitionLog::size).sum());
        bytesByBroker.put(own.broker(), own.bytes());
        if (controller != own.broker()) {
            peers.send(controller, own, ControllerResponseData.class);
        }
    }

    /** Serves the ReportLogSize request of another broker. */
    public ControllerResponseData onReport(ReportLogSizeRequestData size) {
        bytesByBroker.put(size.broker(), size.bytes());
        return ControllerMessages.response(List.of(Errors.NONE));
    }

    /** Returns the size in bytes, or 0 if the broker has not reported yet. */
    public long sizeOf(int broker) {
        return bytesByBroker.getOrDefault(broker, 0L);
    }
}
