package org.milena.broker.ejb;

import jakarta.persistence.EntityManager;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.persistence.ClusterRepository;
import org.milena.persistence.Controller;

/**
 * One update of topics, partitions or configs in the metadata database. It holds the lock on the {@link Controller} row, so updates run one at a
 * time. It records what it has changed in a numbered entry of the change log, from which the other brokers learn what to reload.
 */
final class MetadataTransaction {

    private final EntityManager entities;
    private final Controller controller;
    private final Set<UUID> topics = new HashSet<>();
    private boolean configsChanged;
    private boolean changed;

    private MetadataTransaction(EntityManager entities, Controller controller) {
        this.entities = entities;
        this.controller = controller;
    }

    /**
     * Begins an update within the caller's database transaction. Waits for earlier updates to end, and then locks the controller row.
     *
     * @param controllerEpoch the caller's controller epoch, or 0 for a standalone broker, whose updates are not checked
     * @param lastChange the number of the last change that this controller wrote
     * @throws NotControllerException if there is a newer controller, or the database has lost changes that this controller wrote
     */
    static MetadataTransaction begin(EntityManager entities, long controllerEpoch, long lastChange) {
        Controller controller = new ClusterRepository(entities).takeTurn(true); // locks the row; true means wait for the lock
        if (controllerEpoch != 0 && controllerEpoch != controller.getEpoch()) {
            throw new NotControllerException("Controller epoch " + controllerEpoch + " has ended; the current epoch is " + controller.getEpoch());
        }
        if (controllerEpoch != 0 && controller.getChanges() < lastChange) {
            throw new NotControllerException("The metadata database was rolled back from change " + lastChange + " to "
                    + controller.getChanges());
        }
        return new MetadataTransaction(entities, controller);
    }

    /** Returns the entity manager through which the caller makes its changes. The caller reports each change with a {@code mark} method. */
    EntityManager entities() {
        return entities;
    }

    /** Records that a topic was created, changed or deleted, so that the other brokers reload it. A changed ACL is recorded by its id too. */
    void markTopicChanged(UUID topic) {
        topics.add(topic);
        changed = true;
    }

    /** Records a change to configs other than topic configs and ACLs, so that the other brokers reload the configs. */
    void markConfigsChanged() {
        configsChanged = true;
        changed = true;
    }

    /** Records a change to the list of deleted topics whose logs may still exist. Brokers reload that list after every change. */
    void markDeletedTopicsChanged() {
        changed = true;
    }

    /** Writes the change log entry if anything has changed, and returns the number of the latest change. Does not commit the database transaction. */
    long end() {
        if (changed) {
            // Appends an entry with the next change number to the change log.
            new ClusterRepository(entities).tell(controller, topics, configsChanged);
        }
        entities.flush();
        return controller.getChanges();
    }

    /** Raises the change number and the controller epoch above these values, which brokers saw before the database was rolled back. */
    void raiseCountersAbove(long changes, long epoch) {
        controller.advanceCountersPast(changes, epoch);
    }
}
