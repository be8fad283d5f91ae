package org.milena.broker.controller.role;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.recovery.FormerRoles;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.Changes;

/**
 * Reads changes from the metadata store and publishes the next image: continuously on a follower, and once per epoch on the active controller.
 * It owns the read position and the highest change number and controller epoch that this broker has seen, and never publishes metadata that is
 * older than those (rules 7).
 *
 * <p>Called on the serial executor, except for {@link #lastKnownChange}.
 */
final class MetadataFollower {

    private final AdminContext context;
    private final FormerRoles formerRoles;
    /** The change number up to which the store has been read; 0 makes the next read a complete one. */
    private long position;
    /** The highest change number that this broker has read or written; 0 before the first read. */
    private volatile long highestChange;
    private long highestEpoch;
    private Set<Uuid> deletedTopics = Set.of();

    MetadataFollower(AdminContext context, FormerRoles formerRoles) {
        this.context = context;
        this.formerRoles = formerRoles;
    }

    /** Whether the image lacks a change, the controller or a broker that the heartbeat has found. */
    boolean isBehind(HeartbeatResult heartbeat) {
        return heartbeat.view().changeNumber() != position || heartbeat.view().controller() != context.image().controllerId()
                || hasOtherBrokers(heartbeat);
    }

    /**
     * Publishes an image with everything that is in the store now.
     *
     * @return the topics whose deletion is new to this broker
     * @throws IllegalStateException if the store has been rolled back
     */
    Set<Uuid> read(HeartbeatResult heartbeat, boolean isRecovering) {
        Changes stored = context.store().changesSince(position);
        if (lacksChanges(stored.changes(), isRecovering)) {
            throw new IllegalStateException("The metadata database was rolled back from change " + highestChange + " to " + stored.changes());
        }
        highestChange = stored.changes();
        Changes visible = new Changes(stored.changes(), stored.whole(), stored.topics().stream().map(formerRoles::hideFormerRoles).toList(),
                stored.gone(),
                stored.settings(), stored.deleted(), stored.acls());
        Set<Uuid> newlyDeleted = new HashSet<>(stored.deleted());
        newlyDeleted.removeAll(deletedTopics);
        context.broker().removeUnseenTopics(newlyDeleted);
        context.cache().publish(MetadataImages.apply(context.image(), visible, heartbeat.view().controller(), heartbeat.brokers()));
        position = stored.changes();
        deletedTopics = stored.deleted();
        return newlyDeleted;
    }

    /** Publishes the live brokers without reading the store. That is enough for the active controller, which makes all other changes itself. */
    void updateBrokers(HeartbeatResult heartbeat) {
        if (hasOtherBrokers(heartbeat)) {
            context.cache().publish(MetadataImages.withBrokers(context.image(), heartbeat.view().controller(), heartbeat.brokers()));
        }
    }

    private boolean hasOtherBrokers(HeartbeatResult heartbeat) {
        return !heartbeat.brokers().equals(context.image().brokers());
    }

    /** Makes the next read a complete one. */
    void rewind() {
        position = 0;
    }

    /** Whether the store lacks what this broker has seen. The view may predate this broker's last write, so the store itself has to confirm. */
    boolean isStoreRolledBack(ClusterView view, boolean isRecovering) {
        long highest = highestChange();
        return view.controllerEpoch() < highestEpoch
                || lacksChanges(view.changeNumber(), isRecovering) && lacksChanges(context.store().changesSince(highest).changes(), isRecovering);
    }

    /** A write-back counts changes too, so during a recovery only the leap at its end shows that the store is complete. */
    private boolean lacksChanges(long change, boolean isRecovering) {
        return change < highestChange() + (isRecovering ? RollbackRecovery.LEAP / 2 : 0);
    }

    /** Sets the controller epoch of this broker's writes. The store then forgets the number of the last write, so it is noted first. */
    void writeInEpoch(long epoch) {
        highestChange();
        context.store().decideAs(epoch);
    }

    /** The highest change number that this broker has read or written. */
    long highestChange() {
        if (highestChange != 0) {
            highestChange = Math.max(highestChange, context.store().lastChange());
        }
        return highestChange;
    }

    /** The last result of {@link #highestChange}, for any thread. */
    long lastKnownChange() {
        return highestChange;
    }

    /** Notes the controller epoch of a store that has not been rolled back. */
    void observeEpoch(long epoch) {
        highestEpoch = epoch;
    }

    long highestEpoch() {
        return highestEpoch;
    }

    /** The deleted topics of which some broker may still have logs, as of the last read. */
    Set<Uuid> deletedTopics() {
        return deletedTopics;
    }
}
