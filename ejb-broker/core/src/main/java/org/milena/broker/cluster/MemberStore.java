package org.milena.broker.cluster;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.StaleBrokerEpochException;

/**
 * The durable list of the brokers that share a metadata store, and of which one is the controller. Every method blocks, and commits a short
 * transaction of its own.
 *
 * <p>Nobody's clock is asked: who watches a member sees whether its beats go on.
 */
public interface MemberStore {

    /** Whether several brokers can share the store: a database in a file belongs to one. */
    boolean shared();

    /** Reserves an id that no broker has ever had, for one that has none. */
    int newBroker();

    /** The id is a broker's that has it already, and has not started with this store yet maybe: no other gets it. */
    void reserve(int broker);

    /** How things are, for a broker that is not registered yet. */
    ClusterView view();

    /**
     * Registers a start, in place of the same broker's earlier one, whose part as the controller ends; or says something new of the same start.
     * The number of its beats is the store's own matter.
     *
     * @throws StaleBrokerEpochException a later start has taken the broker's id
     * @throws org.apache.kafka.common.errors.UnsupportedVersionException see {@link ClusterView#admit}
     */
    void register(Member member);

    /**
     * Says that a start of a broker lives, and reads how things are.
     *
     * @throws StaleBrokerEpochException a later start has taken the broker's id, or an operator has removed it
     */
    ClusterView beat(int broker, long incarnation);

    /**
     * Makes a member the controller unless another has become it since.
     *
     * @param expectedEpoch the controller's epoch that the member has seen
     * @return the new epoch; 0 when somebody else was faster
     * @throws StaleBrokerEpochException as for {@link #beat}
     */
    long takeControl(int broker, long incarnation, long expectedEpoch);

    /**
     * Lets all brokers rely on a level from now on, unless one has come meanwhile whose level is lower.
     *
     * @param gone starts, by incarnation, that are taken for dead: those with a lower level are not registered any more
     */
    void raiseLevel(int level, Set<Long> gone);

    /**
     * Takes a broker out of the cluster for good. Its id is given to no other.
     *
     * @param incarnation of the start that was seen not to live; a later one stays registered
     * @return false when that start is not registered, or a partition has a replica on the broker
     */
    boolean unregister(int broker, long incarnation);

    /** Gives back the controller's part, if the member has it, so that others need not wait until it is missed. */
    void resign(int broker, long incarnation);

    /** By which members prove to each other that they belong to this cluster; made by the first call, kept for good. */
    byte[] secret();

    /**
     * The {@link #secret}, followed by a second one while an operator rotates it. A broker admits callers by the first alone, and calls another
     * broker with whichever that one proves to have.
     */
    default List<byte[]> secrets() {
        return List.of(secret());
    }
}
