package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** BrokerEnvelope, in which a broker forwards a request together with the principal of its first sender. */
public final class EnvelopeSchemas {

    public static final Field PRINCIPAL_TYPE = new Field("principal_type", Type.STRING);
    public static final Field PRINCIPAL_NAME = new Field("principal_name", Type.STRING);
    public static final Field HOST = new Field("host", Type.BYTES, "The first sender's IPv4 or IPv6 address");
    public static final Field ORIGIN = new Field("origin", Type.STRING, "CLIENT, CONSOLE, REST or APPLICATION");
    public static final Field SOURCE = new Field("source", Type.STRING, "NONE, STORED_USER or EXTERNAL");
    public static final Field ROLE = new Field("role", Type.NULLABLE_STRING, "The user's role at the forwarding broker; null without a user");
    public static final Field TOPIC_PREFIXES = new Field("topic_prefixes", new ArrayOf(Type.STRING));
    public static final Field GROUP_PREFIXES = new Field("group_prefixes", new ArrayOf(Type.STRING));
    public static final Field COMPANY_LOGIN = new Field("company_login", Type.BOOLEAN);
    public static final Field REQUEST_DATA = new Field("request_data", Type.BYTES, "The forwarded request with its header");

    public static final Schema REQUEST =
            new Schema(PRINCIPAL_TYPE, PRINCIPAL_NAME, HOST, ORIGIN, SOURCE, ROLE, TOPIC_PREFIXES, GROUP_PREFIXES, COMPANY_LOGIN, REQUEST_DATA);
    /** An envelope has no response of its own: the receiver sends the response to the forwarded request, unwrapped. */
    public static final Schema RESPONSE = new Schema();

    private EnvelopeSchemas() {
    }
}
