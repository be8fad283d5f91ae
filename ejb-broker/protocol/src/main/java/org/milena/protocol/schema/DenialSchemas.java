package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The response to ListDenials. Enums travel by name, and ACLs in their stored form. */
public final class DenialSchemas {

    public static final Field PRINCIPAL = new Field("principal", Type.STRING);
    public static final Field HOST = new Field("host", Type.STRING);
    public static final Field OPERATION = new Field("operation", Type.STRING);
    public static final Field RESOURCE_TYPE = new Field("resource_type", Type.STRING);
    public static final Field RESOURCE_NAME = new Field("resource_name", Type.STRING);
    public static final Field RULE = new Field("rule", Type.STRING);
    public static final Field ACL = new Field("acl", Type.NULLABLE_STRING);
    public static final Field GRANT = new Field("grant", Type.NULLABLE_STRING);
    public static final Field ENFORCED = new Field("enforced", Type.BOOLEAN);
    public static final Field COUNT = new Field("count", Type.INT64);
    public static final Field FIRST_MS = new Field("first_ms", Type.INT64);
    public static final Field LAST_MS = new Field("last_ms", Type.INT64);
    public static final Field DENIALS = new Field("denials", new ArrayOf(new Schema(PRINCIPAL, HOST, OPERATION, RESOURCE_TYPE, RESOURCE_NAME, RULE,
            ACL, GRANT, ENFORCED, COUNT, FIRST_MS, LAST_MS)));
    public static final Field BROKER = new Field("broker", Type.INT32);

    public static final Schema RESPONSE = new Schema(BROKER, DENIALS);

    private DenialSchemas() {
    }
}
