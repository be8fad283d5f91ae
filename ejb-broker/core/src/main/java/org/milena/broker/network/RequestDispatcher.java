package org.milena.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestProcessor;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BrokerEnvelopeRequestData;
import org.milena.protocol.message.RequestChainRequestData;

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
        EventLoop choose(Channel connection, boolean reads);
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
        Api<?, ?> api = registry.get(key);
        // Each step of a branch appends to a log. Within the JVM, the connector sends its heartbeats on other connections.
        boolean isLocalBranch = key == PrivateApiKey.XA_BRANCHES.id() && connection instanceof FrameChannel;
        boolean reads = key == ApiKeys.FETCH.id || key == ApiKeys.SHARE_FETCH.id || key == ApiKeys.LIST_OFFSETS.id;
        boolean appends = isLocalBranch || key == PrivateApiKey.REQUEST_CHAIN.id();
        return api != null && (api.routing().usesDataLoop() || appends) ? dataLoops.choose(connection, reads) : null;
    }

    Authorizer authorizer() {
        return registry.authorizer();
    }

    /** @throws RuntimeException the bytes are no request we know; the connection is to be closed, the frame still belongs to the caller */
    Request parse(Connection connection, Frame frame) {
        return parse(connection, frame, frame.bytes().nioBuffer(), null);
    }

    /** @param forwarded the authorization of the first sender if {@code buffer} is the content of an envelope; else null */
    private Request parse(Connection connection, Frame frame, ByteBuffer buffer, Authorization forwarded) {
        Api<?, ?> api = buffer.remaining() < 2 ? null : registry.get(buffer.getShort(buffer.position()));
        if (api != null && api.spec() instanceof ApiSpec.Private spec) {
            return parsePrivate(connection, frame, spec, buffer, forwarded);
        }
        RequestHeader header = RequestHeader.parse(buffer);
        if (api == null) {
            throw new UnsupportedVersionException("API key " + header.apiKey() + " is not supported by this broker");
        }
        ApiSpec spec = api.spec();
        if (!spec.supports(header.apiVersion())) {
            if (header.apiKey() == ApiKeys.API_VERSIONS) {
                ApiVersionsRequest body = new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, header.apiVersion());
                return new Request(connection, header, spec, body.data(), body, forwarded, frame);
            }
            throw new UnsupportedVersionException("Version " + header.apiVersion() + " of " + header.apiKey()
                    + " is not supported (" + spec.minVersion() + " to " + spec.maxVersion() + " are)");
        }
        AbstractRequest body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(buffer)).request;
        return new Request(connection, header, spec, body.data(), body, forwarded, frame);
    }

    /** An envelope or a chain is opened here, so that its requests are served like any other. */
    private Request parsePrivate(Connection connection, Frame frame, ApiSpec.Private spec, ByteBuffer buffer, Authorization forwarded) {
        RequestHeaderData header = new RequestHeaderData(new ByteBufferAccessor(buffer), PrivateApiKey.REQUEST_HEADER_VERSION);
        ApiMessage data = spec.key().readRequest(buffer, header.requestApiVersion());
        if (data instanceof BrokerEnvelopeRequestData wrapped && forwarded == null) {
            Envelope envelope = Envelope.open(connection.member(), wrapped);
            return parse(connection, frame, envelope.request(), new Authorization(authorizer(), envelope.principal()));
        }
        Request request = new Request(connection, new RequestHeader(header, PrivateApiKey.REQUEST_HEADER_VERSION), spec, data, null, forwarded,
                frame);
        if (data instanceof RequestChainRequestData chain && forwarded == null) {
            request.carry(new RequestChain(request, chain, part -> parse(connection, frame, part, null)));
        }
        return request;
    }

    void dispatch(Request request, ConnectionThrottle throttle) {
        if (request.body() instanceof ApiVersionsRequest apiVersions && apiVersions.hasUnsupportedRequestVersion()) {
            request.reply(apiVersions.getErrorResponse(0, Errors.UNSUPPORTED_VERSION.exception()).data(), (short) 0);
        } else if (request.chain() != null) {
            request.chain().start(part -> throttle.serve(part, processor));
        } else {
            throttle.serve(request, processor);
        }
    }
}
