package org.milena.broker.cluster;

import java.util.List;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage.Address;

/**
 * One start of a broker, as registered in the metadata store.
 *
 * @param incarnation of this start; larger than that of any start before, of whichever broker
 * @param beats       grows while the broker lives; what it says is only that it has changed
 * @param state       how far the broker is
 * @param addresses   that clients are told; empty before the listeners are open
 * @param rack        or null
 * @param level       of the formats and messages that this build speaks
 * @param security    is registered only together with addresses
 */
public record Member(int id, long incarnation, long beats, State state, List<Address> addresses, String rack, int level,
                     BrokerSecurity security) {

    public Member(int id, long incarnation, long beats, State state, List<Address> addresses, String rack, int level) {
        this(id, incarnation, beats, state, addresses, rack, level, BrokerSecurity.NONE);
    }

    /** How far a broker is. */
    public enum State {
        /** Opens its logs, or reaches no other broker; is not asked for anything. */
        STARTING,
        /** Can lead and follow. */
        ACTIVE,
        /** Ends by itself, and gives away what it leads. */
        STOPPED
    }
}
