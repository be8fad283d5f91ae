package org.milena.broker.network.peer;

import java.util.Map;
import org.milena.broker.network.Relays;
import org.milena.broker.network.tls.InterBrokerAcceptor;

/** What the sockets between brokers provide besides requests. A standalone or simulated broker has none. Thread-safe. */
public interface PeerLinks extends Relays {

    /** Of the certificate that this start of the broker presents to other brokers. */
    String fingerprint();

    InterBrokerAcceptor acceptor();

    /** For each live broker that this one has connected to, whether all of those connections are encrypted. */
    Map<Integer, Boolean> encryption();
}
