package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * WatchShareRecords: a client learns from a leader for which of its idle consumers a fetch would get a record. A watch belongs to its connection. It
 * lasts until a response names it, a request removes it, or the connection closes.
 *
 * <p>A request waits until a watch ends. The next request of the connection also ends that wait.
 */
public final class ShareWatchSchemas {

    /** In one request, so that it does not keep the broker's event loop for long. More close the connection. */
    public static final int MAX_ADDED = 200;

    public static final Field ID = new Field("id", Type.INT64, "Chosen by the client");
    public static final Field GROUP = new Field("group_id", Type.STRING);
    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field SELECTOR = new Field("selector", Type.BYTES, "In UTF-8; empty for none");
    public static final Schema WATCH = new Schema(ID, GROUP, TOPIC_ID, PARTITION, SELECTOR);

    public static final Field MAX_WAIT = new Field("max_wait_ms", Type.INT32);
    public static final Field ADDED = new Field("added", new ArrayOf(WATCH));
    public static final Field REMOVED = new Field("removed", new ArrayOf(Type.INT64));
    public static final Schema REQUEST = new Schema(MAX_WAIT, ADDED, REMOVED);

    public static final Field ERROR = new Field("error_code", Type.INT16, "NONE if there is a record");
    public static final Schema OUTCOME = new Schema(ID, ERROR);
    public static final Field ENDED = new Field("ended", new ArrayOf(OUTCOME));
    public static final Schema RESPONSE = new Schema(ENDED);

    private ShareWatchSchemas() {
    }
}
