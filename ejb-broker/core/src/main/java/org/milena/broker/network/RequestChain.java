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
import org.apache.kafka.common.requests.RequestUtils;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.RequestChainRequestData;
import org.milena.protocol.message.RequestChainRequestData.ChainedRequest;
import org.milena.protocol.message.RequestChainResponseData;
import org.milena.protocol.message.RequestChainResponseData.ChainedResponse;
import org.milena.protocol.message.TxnShareAcknowledgeResponseData;

/**
 * Serves the requests of a chain one after another, until one has an error. Each is authorized, throttled, counted and logged as if it had come
 * alone. Runs on the connection's event loop.
 */
final class RequestChain {

    private final Request outer;
    private final List<Request> requests = new ArrayList<>(MessageLimits.CHAINED_REQUESTS);
    private final List<ByteBuffer> responses = new ArrayList<>(MessageLimits.CHAINED_REQUESTS);
    private Consumer<Request> dispatcher;

    /** @throws RuntimeException if the chain is malformed, or has a request that cannot be chained */
    RequestChain(Request outer, RequestChainRequestData chain, Function<ByteBuffer, Request> parser) {
        this.outer = outer;
        List<ChainedRequest> frames = chain.requests();
        if (frames.isEmpty() || frames.size() > MessageLimits.CHAINED_REQUESTS) {
            throw new InvalidRequestException("A chain has " + frames.size() + " requests instead of 1 to " + MessageLimits.CHAINED_REQUESTS);
        }
        for (ChainedRequest each : frames) {
            requests.add(parse(each.requests(), parser));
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
            outer.reply(new RequestChainResponseData()
                    .setResponses(responses.stream().map(response -> new ChainedResponse().setResponses(response)).toList()));
        }
    }

    private static boolean isSuccessfulWrite(ApiMessage response) {
        if (response instanceof ProduceResponseData produce) {
            return produce.responses().stream().allMatch(topic -> topic.partitionResponses().stream().allMatch(each -> each.errorCode() == 0));
        }
        if (response instanceof TxnOffsetCommitResponseData commit) {
            return commit.topics().stream().allMatch(topic -> topic.partitions().stream().allMatch(each -> each.errorCode() == 0));
        }
        return response instanceof TxnShareAcknowledgeResponseData acknowledged && acknowledged.errorCode() == 0;
    }
}
