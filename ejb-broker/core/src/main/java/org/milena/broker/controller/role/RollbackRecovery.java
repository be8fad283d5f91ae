package org.milena.broker.controller.role;

import org.milena.broker.cluster.Membership;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.WriteBack;

/**
 * One recovery from a rollback of the metadata store (rules 7): it decides when this broker writes its image back, and does so. The last active
 * controller starts at once, because only its image is certain to be complete. Any other broker first waits for a session timeout, after which it
 * also knows which brokers are live.
 *
 * <p>Called on the serial executor, except for {@link #claimsControl}.
 */
final class RollbackRecovery {

    /** The change number and the controller epoch continue this far above what this broker has seen, since others may have seen more. */
    static final int LEAP = 1_000;

    private final AdminContext context;
    private final BrokerStart start;
    private final MetadataFollower metadata;
    private final boolean isImageComplete;
    private int heartbeats;
    private volatile boolean claimsControl;

    RollbackRecovery(AdminContext context, BrokerStart start, MetadataFollower metadata, boolean isImageComplete) {
        this.context = context;
        this.start = start;
        this.metadata = metadata;
        this.isImageComplete = isImageComplete;
    }

    /** Another heartbeat has found the store rolled back. For one session, the write-back is left to the last active controller. */
    void onHeartbeat(long sessionTimeoutMs) {
        heartbeats++;
        long graceHeartbeats = sessionTimeoutMs / Membership.HEARTBEAT_INTERVAL_MS + 1;
        claimsControl = isImageComplete || heartbeats > graceHeartbeats;
    }

    /** Whether this broker has to become the controller for the write-back, even if another live broker is the controller. */
    boolean claimsControl() {
        return claimsControl;
    }

    /** Writes the image back and ends the controller epoch in the store, so that every broker reloads the metadata and reports its replicas again. */
    void writeBack(HeartbeatResult heartbeat) {
        metadata.writeInEpoch(heartbeat.ownEpoch());
        new WriteBack(context.store(), context.image(), isImageComplete, heartbeat.live().keySet()).run();
        long highestIncarnation = context.image().brokers().stream().mapToLong(BrokerImage::incarnation).max().orElse(0);
        context.store().newIncarnation(start.brokerId(), Math.max(start.incarnation(), highestIncarnation));
        context.store().countAbove(Math.max(metadata.highestChange(), heartbeat.view().changeNumber()) + LEAP,
                Math.max(metadata.highestEpoch(), heartbeat.ownEpoch()) + LEAP);
        claimsControl = false;
    }
}
