package org.milena.broker.network.peer;

import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * Where and how this broker connects to another. It follows from the brokers' registrations alone: a failed handshake never leads to plaintext.
 *
 * @param security  what the other broker has registered
 * @param tlsWanted this broker, or any live broker, requires TLS
 */
record Route(int broker, Address address, BrokerSecurity security, boolean tlsWanted) {

    /** Null while the broker is not live. */
    static Route to(int broker, PeerClient.Settings own, MetadataImage image) {
        BrokerImage target = null;
        boolean tlsWanted = own.requiresTls();
        for (BrokerImage each : image.brokers()) {
            tlsWanted |= each.security().requiresTls();
            if (each.id() == broker && !each.addresses().isEmpty()) {
                target = each;
            }
        }
        if (target == null) {
            return null;
        }
        Address address = target.at(own.listener());
        return new Route(broker, address.listener().equals(own.listener()) ? address : target.at(target.security().listener()), target.security(),
                tlsWanted);
    }

    boolean isEncrypted() {
        return tlsWanted && security.hasKey();
    }

    /** The fingerprint that the other broker's certificate must have; null for a plaintext connection. */
    String pin() {
        return isEncrypted() ? security.fingerprint() : null;
    }
}
