package org.milena.broker.authorizer;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;

/**
 * The sender of a request. A forwarded request keeps the principal of its first sender.
 *
 * @param identity the authenticated name, or {@link KafkaPrincipal#ANONYMOUS}
 * @param host     the sender's address; the wildcard address if it has none
 * @param user     the role and prefixes that the forwarding broker knows for this name; null unless the request is a user's and was forwarded
 */
public record Principal(KafkaPrincipal identity, InetAddress host, Origin origin, User user) {

    /** How a request entered the cluster. */
    public enum Origin {
        /** A Kafka connection. */
        CLIENT,
        /** The web console. */
        CONSOLE,
        /** The REST API. */
        REST,
        /** The Java API, called by an application in the broker's server. */
        APPLICATION
    }

    public Principal(KafkaPrincipal identity, InetAddress host, Origin origin) {
        this(identity, host, origin, null);
    }

    /** The principal of a caller inside the server. A host name counts as no address, so that no name server is queried. */
    public static Principal of(Caller caller) {
        Origin origin = switch (caller.origin()) {
            case CONSOLE -> Origin.CONSOLE;
            case REST -> Origin.REST;
            case APPLICATION -> Origin.APPLICATION;
        };
        byte[] address = caller.address() == null ? null : NetUtil.createByteArrayFromIpAddressString(caller.address());
        try {
            return new Principal(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, caller.name()),
                    InetAddress.getByAddress(address == null ? new byte[4] : address), origin);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An address has 4 or 16 bytes", e);
        }
    }

    public String name() {
        return identity.getName();
    }
}
