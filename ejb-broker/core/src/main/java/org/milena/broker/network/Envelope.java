package org.milena.broker.network;

import static org.milena.protocol.schema.EnvelopeSchemas.COMPANY_LOGIN;
import static org.milena.protocol.schema.EnvelopeSchemas.GROUP_PREFIXES;
import static org.milena.protocol.schema.EnvelopeSchemas.HOST;
import static org.milena.protocol.schema.EnvelopeSchemas.ORIGIN;
import static org.milena.protocol.schema.EnvelopeSchemas.PRINCIPAL_NAME;
import static org.milena.protocol.schema.EnvelopeSchemas.PRINCIPAL_TYPE;
import static org.milena.protocol.schema.EnvelopeSchemas.REQUEST;
import static org.milena.protocol.schema.EnvelopeSchemas.REQUEST_DATA;
import static org.milena.protocol.schema.EnvelopeSchemas.ROLE;
import static org.milena.protocol.schema.EnvelopeSchemas.SOURCE;
import static org.milena.protocol.schema.EnvelopeSchemas.TOPIC_PREFIXES;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.ServiceUse;

/**
 * A request that one broker forwards to another, with the principal of its first sender (compare KIP-590). Unlike Kafka's envelope it wraps only the
 * request: the receiver serves and answers it like any other, so fetched records are not copied and errors keep their form.
 *
 * @param request header and body, without the size
 */
public record Envelope(Principal principal, ByteBuffer request) {

    /**
     * Reads an envelope. Its request is a slice of the struct's buffer.
     *
     * @param broker the id that the sender has proved; -1 if it is not a broker of this cluster
     * @throws ClusterAuthorizationException if the sender is not a broker, and so may not assert a principal
     */
    static Envelope open(int broker, Struct struct) {
        if (broker < 0) {
            throw new ClusterAuthorizationException("Only a broker of this cluster may forward a request for another principal");
        }
        String name = struct.getString(PRINCIPAL_NAME.name);
        String role = struct.getString(ROLE.name);
        User user = role == null ? null : new User(name, Role.valueOf(role), strings(struct, TOPIC_PREFIXES), strings(struct, GROUP_PREFIXES),
                (Boolean) struct.get(COMPANY_LOGIN.name));
        String[] source = struct.getString(SOURCE.name).split(":", 2);
        Principal principal = new Principal(new KafkaPrincipal(struct.getString(PRINCIPAL_TYPE.name), name), host(struct),
                Principal.Origin.valueOf(struct.getString(ORIGIN.name)), Principal.Source.valueOf(source[0]), user,
                source.length == 2 ? ServiceUse.decode(source[1]) : null);
        return new Envelope(principal, (ByteBuffer) struct.get(REQUEST_DATA.name));
    }

    private static List<String> strings(Struct struct, Field field) {
        return Arrays.stream((Object[]) struct.get(field.name)).map(String.class::cast).toList();
    }

    private static InetAddress host(Struct struct) {
        ByteBuffer bytes = ((ByteBuffer) struct.get(HOST.name)).duplicate();
        byte[] address = new byte[bytes.remaining()];
        bytes.get(address);
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException e) {
            throw new InvalidRequestException("The host of an envelope has " + address.length + " bytes instead of 4 or 16", e);
        }
    }

    /** A service login is appended to the source. None exists while a broker of an earlier release, which could not read it, is registered. */
    private String source() {
        return principal.service() == null ? principal.source().name() : principal.source() + ":" + principal.service().encode();
    }

    public Struct toStruct() {
        User user = principal.user();
        return new Struct(REQUEST)
                .set(PRINCIPAL_TYPE.name, principal.identity().getPrincipalType())
                .set(PRINCIPAL_NAME.name, principal.name())
                .set(HOST.name, ByteBuffer.wrap(principal.host().getAddress()))
                .set(ORIGIN.name, principal.origin().name())
                .set(SOURCE.name, source())
                .set(ROLE.name, user == null ? null : user.role().name())
                .set(TOPIC_PREFIXES.name, user == null ? new Object[0] : user.topics().toArray())
                .set(GROUP_PREFIXES.name, user == null ? new Object[0] : user.groups().toArray())
                .set(COMPANY_LOGIN.name, user != null && user.company())
                .set(REQUEST_DATA.name, request);
    }
}
