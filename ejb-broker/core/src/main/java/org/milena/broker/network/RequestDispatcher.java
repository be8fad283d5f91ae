package org.milena.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestProcessor;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/**
 * Turns frames into requests and calls their handlers.
 *
 * <p>As Kafka does: an ApiVersions request in a version we don't know is answered in version 0 with UNSUPPORTED_VERSION and the
 * connection lives on; every other unknown key or version closes it.
 */
final class RequestDispatcher {

    private final ApiRegistry registry;
    private final RequestProcessor processor;
    private final EventLoopChooser dataLoops;

    /** Chooses the data loop for a connection with its first request that touches a log; null when it is to stay. */
    interface EventLoopChooser {
        EventLoop choose(Channel connection);
    }

    RequestDispatcher(ApiRegistry registry, EventLoopChooser dataLoops) {
        this.registry = registry;
        this.processor = new RequestProcessor(registry);
        this.dataLoops = dataLoops;
    }

    /** The data loop this request wants its connection to live on, or null if any loop will do. */
    EventLoop dataLoopFor(Channel connection, ByteBuf frame) {
        if (frame.readableBytes() < 2) {
            return null;
        }
        short key = frame.getShort(frame.readerIndex());
        return key == ApiKeys.PRODUCE.id || key == ApiKeys.FETCH.id ? dataLoops.choose(connection) : null;
    }

    /** @throws RuntimeException the bytes are no request we know; the connection is to be closed, the frame still belongs to the caller */
    Request parse(Connection connection, Frame frame) {
        ByteBuf bytes = frame.bytes();
        ByteBuffer buffer = bytes.nioBuffer();
        PrivateApi ours = buffer.remaining() < 2 ? null : registry.privateApi(buffer.getShort(buffer.position()));
        if (ours != null) {
            return parse(connection, frame, ours, buffer);
        }
        RequestHeader header = RequestHeader.parse(buffer);
        ApiRegistry.Api api = registry.get(header.apiKey());
        if (api == null) {
            throw new UnsupportedVersionException("API key " + header.apiKey() + " is not served here");
        }
        if (!api.supports(header.apiVersion())) {
            if (header.apiKey() == ApiKeys.API_VERSIONS) {
                return new Request(connection, header,
                        new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, header.apiVersion()), frame);
            }
            throw new UnsupportedVersionException("Version " + header.apiVersion() + " of " + header.apiKey()
                    + " is not supported (" + api.minVersion() + " to " + api.maxVersion() + " are)");
        }
        AbstractRequest body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(buffer)).request;
        return new Request(connection, header, body, frame);
    }

    private static Request parse(Connection connection, Frame frame, PrivateApi api, ByteBuffer buffer) {
        RequestHeaderData header = new RequestHeaderData(new ByteBufferAccessor(buffer), PrivateApiKey.REQUEST_HEADER_VERSION);
        return new Request(connection, new RequestHeader(header, PrivateApiKey.REQUEST_HEADER_VERSION), api,
                new StructMessage(api.key(), api.key().requestSchema(header.requestApiVersion()).read(buffer)), frame);
    }

    void dispatch(Request request) {
        if (request.privateApi() != null) {
            processor.process(request, request.privateApi(), request.privateBody());
        } else if (request.apiKey() == ApiKeys.API_VERSIONS && ((ApiVersionsRequest) request.body()).hasUnsupportedRequestVersion()) {
            AbstractResponse response = request.body().getErrorResponse(0, Errors.UNSUPPORTED_VERSION.exception());
            request.reply(response.data(), (short) 0);
        } else {
            processor.process(request, request.body().data());
        }
    }
}
