package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The one row that brokers take turns by: which of them decides, and how many changes there were. */
@Entity
@Table(name = "milena_controller")
public class Controller {

    /** Instead of a broker's id. */
    public static final int NONE = -1;

    static final int ONLY = 1;

    @Id
    private int id = ONLY;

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

    public int getBroker() {
        return broker;
    }

    /** Grows with each controller; 0 before the first. */
    public long getEpoch() {
        return epoch;
    }

    /** Of topics, partitions and settings. */
    public long getChanges() {
        return changes;
    }

    /** Null until it is made. */
    public String getSecret() {
        return secret;
    }

    public void setSecret(String secret) {
        this.secret = secret;
    }

    /** Begins a new epoch. */
    public void appoint(int newBroker) {
        broker = newBroker;
        epoch++;
    }

    /** Goes on counting above these numbers; the present epoch ends. */
    public void countAbove(long changesSeen, long epochSeen) {
        changes = Math.max(changes, changesSeen) + 1;
        epoch = Math.max(epoch, epochSeen) + 1;
    }

    public void resign() {
        broker = NONE;
    }

    long countChange() {
        return ++changes;
    }
}
