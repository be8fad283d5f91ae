package org.milena.broker.network;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.RequestUtils;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.RequestChainSchemas;
import org.milena.protocol.schema.TxnShareAcknowledgeSchemas;

/**
 * Serves the requests of a chain one after another, until one has an error. Each is authorized, throttled, counted and logged as if it had come
 * alone. Runs on the connection's event loop.
 */
final class RequestChain {

    private final Request outer;
    private final List<Request> requests = new ArrayList<>(RequestChainSchemas.MAX_REQUESTS);
    private final List<ByteBuffer> responses = new ArrayList<>(RequestChainSchemas.MAX_REQUESTS);
    private Consumer<Request> dispatcher;

    /** @throws RuntimeException if the chain is malformed, or has a request that cannot be chained */
    RequestChain(Request outer, Struct struct, Function<ByteBuffer, Request> parser) {
        this.outer = outer;
        Object[] frames = struct.getArray(RequestChainSchemas.REQUESTS.name);
        if (frames.length == 0 || frames.length > RequestChainSchemas.MAX_REQUESTS) {
            throw new InvalidRequestException("A chain has " + frames.length + " requests instead of 1 to " + RequestChainSchemas.MAX_REQUESTS);
        }
        for (Object each : frames) {
            requests.add(parse((ByteBuffer) each, parser));
        }
    }

    private Request parse(ByteBuffer frame, Function<ByteBuffer, Request> parser) {
        int bytes = frame.remaining();
        short key = bytes < Short.BYTES ? -1 : frame.getShort(frame.position());
        if (key != ApiKeys.PRODUCE.id && key != ApiKeys.TXN_OFFSET_COMMIT.id && key != PrivateApiKey.TXN_SHARE_ACKNOWLEDGE.id()
                && key != PrivateApiKey.XA_BRANCHES.id()) {
            throw new InvalidRequestException("A request with API key " + key + " cannot be chained");
        }
        Request request = parser.apply(frame);
        if (request.data() instanceof ProduceRequestData produce && produce.acks() == 0) {
            throw new InvalidRequestException("A Produce request with acks=0 cannot be chained");
        }
        request.linkTo(this, bytes);
        return request;
    }

    /** The request that carries the chain, and keeps the buffer of all its requests. */
    Request outer() {
        return outer;
    }

    void start(Consumer<Request> serveOne) {
        dispatcher = serveOne;
        dispatcher.accept(requests.get(0));
    }

    /** Keeps the response of the current request, and goes on. */
    void onResponse(Request request, ApiMessage response, Connection connection, BrokerServer server) {
        request.complete(null);
        ByteBuffer bytes;
        try {
            bytes = RequestUtils.serialize(new ResponseHeaderData().setCorrelationId(request.correlationId()),
                    request.responseHeaderVersion(request.apiVersion()), response, request.apiVersion());
        } catch (RuntimeException e) {
            connection.sayBadInput("the response to its " + request.name() + " cannot be encoded: " + e);
            request.closeConnection();
            return;
        }
        responses.add(bytes);
        request.reportCompletion(server.metrics(), bytes.remaining());
        server.requestLog().onResponse(request, response);
        server.requestLog().onCompleted(request);
        proceed(response, connection.channel().isOpen());
    }

    /** Serves the next request, or responds to the chain. A client that has disconnected is no longer waiting for a vote. */
    private void proceed(ApiMessage lastResponse, boolean isConnected) {
        if (isConnected && responses.size() < requests.size() && isSuccessfulWrite(lastResponse)) {
            Request next = requests.get(responses.size());
            next.startTurn();
            dispatcher.accept(next);
        } else {
            Struct response = new Struct(RequestChainSchemas.RESPONSE).set(RequestChainSchemas.RESPONSES.name, responses.toArray());
            outer.reply(new StructMessage(PrivateApiKey.REQUEST_CHAIN, response));
        }
    }

    private static boolean isSuccessfulWrite(ApiMessage response) {
        if (response instanceof ProduceResponseData produce) {
            return produce.responses().stream().allMatch(topic -> topic.partitionResponses().stream().allMatch(each -> each.errorCode() == 0));
        }
        if (response instanceof TxnOffsetCommitResponseData commit) {
            return commit.topics().stream().allMatch(topic -> topic.partitions().stream().allMatch(each -> each.errorCode() == 0));
        }
        return response instanceof StructMessage message && message.api() == PrivateApiKey.TXN_SHARE_ACKNOWLEDGE
                && message.struct().getShort(TxnShareAcknowledgeSchemas.ERROR.name) == 0;
    }
}
