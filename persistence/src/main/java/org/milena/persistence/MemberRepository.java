package org.milena.persistence;

import jakarta.persistence.EntityManager;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The brokers that share the database, within the transaction of the entity manager. */
public record MemberRepository(EntityManager entities) {

    /** By id. */
    public List<RegisteredMember> members() {
        return Rows.of(RegisteredMember.class, entities).sorted(Comparator.comparing(RegisteredMember::getId)).toList();
    }

    /** Null: it has never been registered, or was removed. */
    public RegisteredMember member(int id) {
        return entities.find(RegisteredMember.class, id);
    }

    /** Puts a start in place of the broker's earlier one, or says something new of it. */
    public void register(int id, long incarnation, RegisteredMember.About about) {
        RegisteredMember member = member(id);
        if (member == null) {
            member = new RegisteredMember(id);
            member.register(incarnation, about);
            entities.persist(member);
        } else {
            member.register(incarnation, about);
        }
    }

    /** Its start is over: it finds itself unregistered with its next beat. */
    public void remove(RegisteredMember member) {
        entities.remove(member);
    }

    /** Whether any partition has a replica on this broker. */
    public boolean hasReplicas(int id) {
        return Rows.of(Partition.class, entities).anyMatch(partition -> partition.getReplicas().contains(id));
    }

    /** From now on releases that would take the database for their own don't start on it. Only for PostgreSQL. */
    public void refuseEarlierReleases() {
        EarlierReleases.refuse(entities);
    }

    /** Reserves an id above all that were ever registered, or have a replica. Call it in {@linkplain ClusterRepository#takeTurn a turn}. */
    public int newId() {
        IntStream started = Rows.of(Broker.class, entities).mapToInt(Broker::getId);
        IntStream registered = Rows.of(RegisteredMember.class, entities).mapToInt(RegisteredMember::getId);
        IntStream replicas = Rows.of(Partition.class, entities).flatMap(partition -> partition.getReplicas().stream()).mapToInt(Integer::intValue);
        int id = Stream.of(started, registered, replicas).flatMapToInt(ids -> ids).max().orElse(0) + 1;
        reserve(id);
        return id;
    }

    /** Keeps an id from being given to anybody else. Call it in {@linkplain ClusterRepository#takeTurn a turn}. */
    public void reserve(int id) {
        if (entities.find(Broker.class, id) == null) {
            entities.persist(new Broker(id, 0));
        }
    }
}
