package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The response to ListConfigWarnings. The kind travels by name. */
public final class ConfigWarningSchemas {

    public static final Field KIND = new Field("kind", Type.STRING);
    public static final Field KEY = new Field("key", Type.STRING);
    public static final Field PLACE = new Field("place", Type.STRING);
    public static final Field DETAIL = new Field("detail", Type.STRING);
    public static final Field TEXT = new Field("text", Type.STRING);
    public static final Field WARNINGS = new Field("warnings", new ArrayOf(new Schema(KIND, KEY, PLACE, DETAIL, TEXT)));

    public static final Schema RESPONSE = new Schema(WARNINGS);

    private ConfigWarningSchemas() {
    }
}
