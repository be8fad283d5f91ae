package org.milena.broker.network;

import io.netty.buffer.ByteBufAllocator;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.milena.broker.log.LogRead;

/** Encodes the response to a request, and releases a response that will not be sent. */
final class Responses {

    private static final Logger LOG = System.getLogger(Connection.class.getName());

    private Responses() {
    }

    /**
     * A response that cannot be encoded, for example because an error message repeats an overlong name, is replaced by UNKNOWN_SERVER_ERROR, as in
     * Kafka.
     *
     * @param level for the log line about such a replacement
     * @return null if the replacement cannot be encoded either
     */
    static ResponseEncoder.Encoded encode(ByteBufAllocator allocator, Request request, ApiMessage response, short version, Supplier<Level> level) {
        try {
            return encode(allocator, request, response, version);
        } catch (RuntimeException | Error e) {
            discard(response);
            String what = "The response to " + request.name() + " version " + version + " could not be encoded";
            if (request.body() != null) { // A private API has no error response.
                try {
                    ApiMessage error = request.body().getErrorResponse(0, Errors.UNKNOWN_SERVER_ERROR.exception()).data();
                    ResponseEncoder.Encoded instead = encode(allocator, request, error, version);
                    LOG.log(level.get(), "{0} for connection {1}, so the client receives UNKNOWN_SERVER_ERROR: {2}",
                            what, request.connectionId(), e.toString());
                    return instead;
                } catch (RuntimeException | Error again) {
                    e.addSuppressed(again);
                }
            }
            LOG.log(Level.ERROR, "Closing connection " + request.connectionId() + ": " + what, e);
            return null;
        }
    }

    private static ResponseEncoder.Encoded encode(ByteBufAllocator allocator, Request request, ApiMessage response, short version) {
        return ResponseEncoder.encode(allocator, request.correlationId(), request.responseHeaderVersion(version), response, version);
    }

    /** Releases the segment files that a fetch response holds. */
    static void discard(ApiMessage response) {
        readsOf(response).forEach(LogRead::release);
    }

    /** The ranges of logs in a response, in the order in which they are encoded. */
    static List<LogRead> readsOf(ApiMessage response) {
        List<LogRead> reads = new ArrayList<>();
        Consumer<BaseRecords> add = records -> {
            if (records instanceof LogRead read) {
                reads.add(read);
            }
        };
        if (response instanceof FetchResponseData fetch) {
            fetch.responses().forEach(topic -> topic.partitions().forEach(partition -> add.accept(partition.records())));
        } else if (response instanceof ShareFetchResponseData fetch) {
            fetch.responses().forEach(topic -> topic.partitions().forEach(partition -> add.accept(partition.records())));
        }
        return reads;
    }
}
