package org.milena.broker.cluster;

import java.util.List;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage.Address;

/**
 * The registration of one broker incarnation in the metadata store. Each start of a broker is a new incarnation.
 *
 * @param incarnation higher than that of any earlier start of any broker; comparable to Kafka's broker epoch
 * @param heartbeats  a counter that the store increments with each heartbeat; the broker is alive while it changes
 * @param addresses   the advertised listeners; empty until the listeners are open
 * @param rack        null if the broker has none
 * @param level       the {@linkplain Membership#LEVEL feature level} of the broker's build
 * @param security    tells other brokers how to connect to this one; stored only if there are addresses
 */
public record Member(int id, long incarnation, long heartbeats, State state, List<Address> addresses, String rack, int level,
                     BrokerSecurity security) {

    public Member(int id, long incarnation, long heartbeats, State state, List<Address> addresses, String rack, int level) {
        this(id, incarnation, heartbeats, state, addresses, rack, level, BrokerSecurity.NONE);
    }

    /** The lifecycle state of a broker. */
    public enum State {
        /** The broker is opening its logs, or is fenced because it reaches no other broker. It is given no work. */
        STARTING,
        /** The broker can lead and follow partitions. */
        ACTIVE,
        /** The broker is shutting down or has shut down, and hands over the partitions that it leads. */
        STOPPED
    }
}
