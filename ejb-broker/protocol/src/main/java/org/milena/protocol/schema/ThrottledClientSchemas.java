package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The response to ListThrottledClients. */
public final class ThrottledClientSchemas {

    public static final Field BROKER = new Field("broker", Type.INT32);
    public static final Field USER = new Field("user", Type.NULLABLE_STRING);
    public static final Field CLIENT_ID = new Field("client_id", Type.NULLABLE_STRING);
    public static final Field IP = new Field("ip", Type.NULLABLE_STRING);
    public static final Field QUOTA = new Field("quota", Type.STRING, "Kafka's key, such as producer_byte_rate");
    public static final Field LIMIT = new Field("limit", Type.FLOAT64);
    public static final Field RATE = new Field("rate", Type.FLOAT64);
    public static final Field THROTTLE_TIME_MS = new Field("throttle_time_ms", Type.INT32);
    public static final Field CLIENTS = new Field("clients",
            new ArrayOf(new Schema(BROKER, USER, CLIENT_ID, IP, QUOTA, LIMIT, RATE, THROTTLE_TIME_MS)));

    public static final Schema RESPONSE = new Schema(CLIENTS);

    private ThrottledClientSchemas() {
    }
}
