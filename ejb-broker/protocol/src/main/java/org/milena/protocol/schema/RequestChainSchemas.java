package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** RequestChain: the last writes of an XA branch and the request for its vote. Each is served only after the one before it has succeeded. */
public final class RequestChainSchemas {

    /** An offset or acknowledgement, the records, and the vote. */
    public static final int MAX_REQUESTS = 3;

    public static final Field REQUESTS = new Field("requests", new ArrayOf(Type.BYTES),
            "Produce, TxnOffsetCommit, TxnShareAcknowledge or XaBranches, each with its header");
    public static final Field RESPONSES = new Field("responses", new ArrayOf(Type.BYTES),
            "Each with its header, up to the first that has an error. The requests after that one were not served");

    public static final Schema REQUEST = new Schema(REQUESTS);
    public static final Schema RESPONSE = new Schema(RESPONSES);

    private RequestChainSchemas() {
    }
}
