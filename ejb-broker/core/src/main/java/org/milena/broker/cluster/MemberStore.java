package org.milena.broker.cluster;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.StaleBrokerEpochException;

/**
 * The durable record of the brokers that share a metadata store, and of which one is the controller. Each start of a broker is a new
 * <em>incarnation</em>, and registers as a {@link Member}. Every method blocks, and commits a short transaction of its own.
 *
 * <p>Liveness needs no synchronized clocks: the store only counts each broker's heartbeats, and the other brokers watch whether the count advances.
 */
public interface MemberStore {

    /** Whether several brokers can share the store. A file-based database belongs to a single broker. */
    boolean shared();

    /** Reserves and returns an id that no broker has ever had, for a broker that has no id yet. */
    int allocateBrokerId();

    /** Reserves the id of a broker that already has one but may never have used this store, so that the id is not allocated to another broker. */
    void reserve(int broker);

    /** Reads the state of the cluster without a heartbeat, so the caller need not be registered. */
    ClusterView view();

    /**
     * Registers a new incarnation of a broker, or updates the registration of the current one. A new incarnation replaces the previous one, which
     * ceases to be the controller if it was. The member's heartbeat count is ignored, because the store maintains it.
     *
     * @throws StaleBrokerEpochException if a later incarnation has registered with the broker's id
     * @throws org.apache.kafka.common.errors.UnsupportedVersionException see {@link ClusterView#ensureLevelSupported}
     */
    void register(Member member);

    /**
     * Records a heartbeat of a broker incarnation, and returns the state of the cluster.
     *
     * @throws StaleBrokerEpochException if a later incarnation has registered with the broker's id, or the broker was unregistered
     */
    ClusterView heartbeat(int broker, long incarnation);

    /**
     * Makes a broker the controller, unless another broker has become the controller since {@code expectedEpoch}.
     *
     * @param expectedEpoch the controller epoch that the broker last read
     * @return the new controller epoch; 0 if another broker was faster
     * @throws StaleBrokerEpochException as for {@link #heartbeat}
     */
    long takeControl(int broker, long incarnation, long expectedEpoch);

    /**
     * Raises the cluster's {@linkplain Membership#LEVEL feature level}. Does nothing if a registered broker has a lower level and is neither stopped
     * nor considered dead.
     *
     * @param deadIncarnations the incarnations that are considered dead; those with a lower level are unregistered
     */
    void raiseLevel(int level, Set<Long> deadIncarnations);

    /**
     * Removes a broker from the cluster permanently. Its id is never allocated to another broker.
     *
     * @param incarnation the incarnation that was found dead; a later one stays registered
     * @return false if that incarnation is not registered, or a partition has a replica on the broker
     */
    boolean unregister(int broker, long incarnation);

    /** Gives up the controller role if this incarnation has it, so that the other brokers need not wait for its session to time out. */
    void resign(int broker, long incarnation);

    /**
     * Shows that a change could be committed now, and changes nothing. A heartbeat does not show that, because it waits for no standby.
     *
     * @throws RuntimeException with the cause, within seconds
     */
    default void confirmWritable() {
        view();
    }

    default SynchronousStandby standby() {
        return SynchronousStandby.UNKNOWN;
    }

    /** The secret with which brokers authenticate each other as members of this cluster. The first call creates and stores it. */
    byte[] secret();

    /**
     * Returns the {@link #secret}, followed by a second secret while an operator rotates it. A broker authenticates incoming connections with the
     * first secret only. On an outgoing connection it uses whichever secret the other broker proves to have.
     */
    default List<byte[]> secrets() {
        return List.of(secret());
    }
}
