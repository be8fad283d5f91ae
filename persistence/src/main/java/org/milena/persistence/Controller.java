package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * The single row that holds the broker id of the cluster's controller, the controller epoch, the number of metadata changes, and the secret with
 * which the brokers authenticate each other. Brokers serialize their changes by locking this row with {@link ClusterRepository#takeTurn}.
 */
@Entity
@Table(name = "milena_controller")
public class Controller {

    /** The broker id that means that there is no controller. */
    public static final int NONE = -1;

    /** The primary key of the table's only row. */
    static final int ROW_ID = 1;

    @Id
    private int id = ROW_ID;

    @Column(nullable = false)
    private int broker;

    @Column(nullable = false)
    private long epoch;

    @Column(nullable = false)
    private long changes;

    @Column(length = 100)
    private String secret;

    protected Controller() {
    }

    /** Returns the broker id of the controller, or {@link #NONE}. */
    public int getBroker() {
        return broker;
    }

    /** Returns the controller epoch, which increases with each election; 0 before the first. */
    public long getEpoch() {
        return epoch;
    }

    /** Returns the number of changes to topics, partitions and configs. */
    public long getChanges() {
        return changes;
    }

    /** Returns the secret with which the brokers authenticate each other; null until it is generated. */
    public String getSecret() {
        return secret;
    }

    public void setSecret(String secret) {
        this.secret = secret;
    }

    /** Makes the broker the controller, in a new epoch. */
    public void appoint(int newBroker) {
        broker = newBroker;
        epoch++;
    }

    /**
     * Raises the count of changes and the epoch above both their stored values and the given ones, which ends the current epoch. This is used after
     * the database was rolled back, for example to a backup, when brokers have already seen higher values than the stored ones.
     */
    public void advanceCountersPast(long seenChanges, long seenEpoch) {
        changes = Math.max(changes, seenChanges) + 1;
        epoch = Math.max(epoch, seenEpoch) + 1;
    }

    /** Leaves the cluster without a controller. The epoch stays the same until the next {@link #appoint}. */
    public void resign() {
        broker = NONE;
    }

    /** Increments the count of changes and returns it as the number of the new {@link Change}. */
    long countChange() {
        return ++changes;
    }
}
