package org.milena.persistence;

import jakarta.persistence.EntityManager;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and writes the registrations of the brokers that share the database (its members), within the transaction of the entity manager. */
public record MemberRepository(EntityManager entities) {

    /** Returns all registered brokers, sorted by id. */
    public List<RegisteredMember> members() {
        return Rows.of(RegisteredMember.class, entities).sorted(Comparator.comparing(RegisteredMember::getId)).toList();
    }

    /** Returns null if the broker has never registered, or was unregistered. */
    public RegisteredMember member(int id) {
        return entities.find(RegisteredMember.class, id);
    }

    /**
     * Creates or replaces a broker's registration.
     *
     * @param incarnation the number of this start of the broker, comparable to Kafka's broker epoch
     */
    public void register(int id, long incarnation, RegisteredMember.Details details) {
        RegisteredMember member = member(id);
        if (member == null) {
            member = new RegisteredMember(id);
            member.register(incarnation, details);
            entities.persist(member);
        } else {
            member.register(incarnation, details);
        }
    }

    /** Unregisters a broker. If it is still running, it notices that at its next heartbeat. */
    public void remove(RegisteredMember member) {
        entities.remove(member);
    }

    /** Whether any partition has a replica on this broker. */
    public boolean hasReplicas(int id) {
        return Rows.of(Partition.class, entities).anyMatch(partition -> partition.getReplicas().contains(id));
    }

    /** Permanently keeps releases without cluster support from starting on this database. Only for PostgreSQL. */
    public void refuseEarlierReleases() {
        EarlierReleaseGuard.install(entities);
    }

    /**
     * Reserves and returns a broker id that is higher than every id that was ever used or that has a replica. The caller must hold the
     * {@linkplain ClusterRepository#takeTurn controller row's lock}.
     */
    public int newId() {
        IntStream known = Rows.of(Broker.class, entities).mapToInt(Broker::getId);
        IntStream registered = Rows.of(RegisteredMember.class, entities).mapToInt(RegisteredMember::getId);
        IntStream replicas = Rows.of(Partition.class, entities).flatMap(partition -> partition.getReplicas().stream()).mapToInt(Integer::intValue);
        int id = Stream.of(known, registered, replicas).flatMapToInt(ids -> ids).max().orElse(0) + 1;
        reserve(id);
        return id;
    }

    /** Keeps an id from being assigned to another broker. The caller must hold the {@linkplain ClusterRepository#takeTurn controller row's lock}. */
    public void reserve(int id) {
        if (entities.find(Broker.class, id) == null) {
            entities.persist(new Broker(id, 0)); // incarnation 0: the broker has not started yet
        }
    }
}
