package org.milena.broker.handler;

import java.util.List;
import java.util.Objects;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * The brokers and addresses that a response may name. As in Kafka, a client gets each broker's address for the listener that it came through, and
 * a broker without that listener does not exist for it. The exception is a PLAINTEXT client and a broker that has only PLAINTEXT listeners: any of
 * them will do, so the client gets the first. Callers inside a server, and other brokers, see all brokers.
 */
public record AdvertisedBrokers(RequestContext context, MetadataImage image) {

    /** Null if the broker has no address for this client. */
    public Address addressOf(BrokerImage broker) {
        for (Address address : broker.addresses()) {
            if (address.listener().equals(context.listenerName()) || address.listener().isEmpty()) {
                return address;
            }
        }
        if (broker.addresses().isEmpty()) {
            return null;
        }
        Principal principal = context.authorization().principal();
        if (principal.origin() == Principal.Origin.APPLICATION && !broker.security().hasKey()) {
            return broker.at(interBrokerListener()); // Its connection is not relayed to an earlier release, so it opens a socket.
        }
        boolean internal = principal.origin() != Principal.Origin.CLIENT || context.member() >= 0;
        boolean plaintext = !context.isEncrypted() && (principal.source() == Principal.Source.NONE || principal.service() != null);
        return internal || plaintext && broker.security().plaintextOnly() ? broker.addresses().get(0) : null;
    }

    private String interBrokerListener() {
        return image.brokers().stream().map(broker -> broker.security().listener()).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** The live brokers that have an address for this client. */
    public List<BrokerImage> live() {
        return image.brokers().stream().filter(broker -> addressOf(broker) != null).toList();
    }

    /** The controller; or another broker, which forwards requests to it, if the controller has no address for this client. */
    public int controllerId() {
        boolean hidden = image.brokers().stream().anyMatch(broker -> broker.id() == image.controllerId() && addressOf(broker) == null);
        return hidden ? live().stream().mapToInt(BrokerImage::id).findFirst().orElse(-1) : image.controllerId();
    }
}
