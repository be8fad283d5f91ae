package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

/** The registration of a broker in a cluster. Each start of the broker replaces it with a higher incarnation, comparable to Kafka's broker epoch. */
@Entity
@Table(name = "milena_member")
public class RegisteredMember {

    /**
     * The details that a broker registers about itself.
     *
     * @param state     STARTING, ACTIVE or STOPPED
     * @param addresses the advertised listeners; stored one per line, so an address must not contain a line break
     * @param rack      null if the broker has none
     * @param level     the feature level that the broker's release supports, like Kafka's {@code metadata.version}
     */
    public record Details(String state, List<String> addresses, String rack, int level) {
    }

    @Id
    private int id;

    @Column(nullable = false)
    private long incarnation;

    /** The heartbeat counter. Other brokers consider this one live while it increases. */
    @Column(nullable = false)
    private long beats;

    @Column(name = "member_state", nullable = false, length = 16)
    private String state;

    @Column(nullable = false, length = 4000)
    private String addresses;

    @Column(length = 4000)
    private String rack;

    @Column(name = "member_level", nullable = false)
    private int level;

    protected RegisteredMember() {
    }

    RegisteredMember(int id) {
        this.id = id;
    }

    /** Creates a detached instance from the columns of a row. */
    RegisteredMember(int id, long incarnation, long beats, String state, String addresses, String rack, int level) {
        this.id = id;
        this.incarnation = incarnation;
        this.beats = beats;
        this.state = state;
        this.addresses = addresses;
        this.rack = rack;
        this.level = level;
    }

    void register(long newIncarnation, Details details) {
        incarnation = newIncarnation;
        beats++;
        state = details.state();
        addresses = String.join("\n", details.addresses());
        rack = details.rack();
        level = details.level();
    }

    public int getId() {
        return id;
    }

    public long getIncarnation() {
        return incarnation;
    }

    public long getBeats() {
        return beats;
    }

    public Details getDetails() {
        return new Details(state, addresses.isEmpty() ? List.of() : List.of(addresses.split("\n")), rack, level);
    }
}
