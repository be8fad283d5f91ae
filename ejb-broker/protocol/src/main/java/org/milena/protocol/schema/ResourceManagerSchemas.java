package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** FindResourceManager, which keeps two application servers from using the same resource manager name at different brokers. */
public final class ResourceManagerSchemas {

    public static final Field NAME = new Field("resource_manager", Type.STRING);
    public static final Field PROCESS = new Field("process", Type.NULLABLE_STRING, "The process that uses the name at this broker, or null");
    public static final Field SERVER = new Field("server", Type.BOOLEAN, "Whether the broker's own application server has the name");

    public static final Schema REQUEST = new Schema(NAME);
    public static final Schema RESPONSE = new Schema(PROCESS, SERVER);

    private ResourceManagerSchemas() {
    }
}
