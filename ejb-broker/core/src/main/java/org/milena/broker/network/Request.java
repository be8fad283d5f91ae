package org.milena.broker.network;

import java.net.InetAddress;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.time.Timer;

/** A request on its way: its place in the connection's order of answers, and the buffers it still needs. */
final class Request implements RequestContext {

    private final Connection connection;
    private final RequestHeader header;
    /** For a part of a chain, when its turn came. */
    private long receivedNanos = System.nanoTime();
    private int requestBytes;
    private final ApiSpec api;
    private final ApiMessage data;
    /** Null for a private API. */
    private final AbstractRequest body;
    private final Authorization forwarded;
    private Frame frame;
    /** The chain that this request carries or is a part of; usually null. */
    private RequestChain chain;

    /** Set on the event loop: the answer is there (null parts: none is wanted). */
    private boolean done;
    private ResponseEncoder.Encoded encoded;
    /** When the answer was there, if others had to leave before it; else 0. */
    private long doneNanos;
    private long wishedNanos;
    /** The top-level error code of the response. Set only while the {@link RequestLog} is on. */
    private short errorCode;

    /** @param forwarded the authorization of the first sender, if another broker has forwarded the request; else null */
    Request(Connection connection, RequestHeader header, ApiSpec api, ApiMessage data, AbstractRequest body, Authorization forwarded, Frame frame) {
        this.connection = connection;
        this.header = header;
        this.api = api;
        this.data = data;
        this.body = body;
        this.forwarded = forwarded;
        this.requestBytes = frame.bytes().readableBytes();
        this.frame = frame;
    }

    /** Makes this the carrier of a chain. */
    void carry(RequestChain carried) {
        chain = carried;
    }

    /** Makes this a part of a chain, whose carrier keeps the frame. */
    void linkTo(RequestChain containing, int bytes) {
        chain = containing;
        requestBytes = bytes;
        frame = null;
    }

    /** Starts the time of a part of a chain, so that it excludes the parts before it. */
    void startTurn() {
        receivedNanos = System.nanoTime();
    }

    RequestChain chain() {
        return chain;
    }

    boolean isPartOfChain() {
        return chain != null && chain.outer() != this;
    }

    AbstractRequest body() {
        return body;
    }

    ApiMessage data() {
        return data;
    }

    /** Whether this is a Fetch by a replica on the broker at the other end of the connection. */
    boolean isFollowerFetch() {
        return member() >= 0 && body instanceof FetchRequest fetch && fetch.replicaId() == member();
    }

    /** Whether another broker has sent it in an envelope. */
    boolean isForwarded() {
        return forwarded != null;
    }

    /** For messages. */
    String name() {
        return api.toString();
    }

    /** Its objects are slices of the network buffer until it is answered. */
    boolean keepsBuffer() {
        return chain != null || body != null && apiKey().requiresDelayedAllocation;
    }

    short responseHeaderVersion(short version) {
        return api.responseHeaderVersion(version);
    }

    /** On the event loop: the answer is there, and others have to leave before it. */
    void waitsForItsTurn() {
        doneNanos = System.nanoTime();
    }

    /** How long the broker took, without what the client wished to wait, or waits because of its own requests before. */
    private long servedNanos(long now) {
        return (doneNanos == 0 ? now : doneNanos) - receivedNanos - wishedNanos;
    }

    /** Called when the response is written. The metrics know only Kafka's APIs. */
    void reportCompletion(RequestListener metrics, long responseBytes) {
        if (apiKey() == null) {
            return;
        }
        long now = System.nanoTime();
        if (isFollowerFetch()) {
            metrics.followerFetchCompleted(apiVersion(), now - receivedNanos, requestBytes, responseBytes);
        } else {
            metrics.requestCompleted(apiKey(), apiVersion(), now - receivedNanos, requestBytes, responseBytes);
        }
        metrics.requestServed(apiKey(), servedNanos(now));
    }

    @Override
    public void waited(long nanos) {
        wishedNanos += nanos;
    }

    long elapsedNanos() {
        return System.nanoTime() - receivedNanos;
    }

    short errorCode() {
        return errorCode;
    }

    void setErrorCode(short code) {
        errorCode = code;
    }

    int requestBytes() {
        return requestBytes;
    }

    boolean done() {
        return done;
    }

    ResponseEncoder.Encoded encoded() {
        return encoded;
    }

    /** On the event loop. */
    void complete(ResponseEncoder.Encoded response) {
        done = true;
        encoded = response;
        releaseFrame();
    }

    /** On the event loop: the request's objects hold no slice of the buffer any more. Idempotent. */
    void releaseFrame() {
        if (frame != null) {
            connection.release(frame);
            frame = null;
        }
    }

    /** On the event loop, when the connection is gone. */
    void discard() {
        if (encoded != null) {
            encoded.release();
            encoded = null;
        }
        if (done) {
            releaseFrame();
        }
    }

    @Override
    public ApiKeys apiKey() {
        return api.kafkaKey();
    }

    @Override
    public short apiVersion() {
        return header.apiVersion();
    }

    @Override
    public int correlationId() {
        return header.correlationId();
    }

    @Override
    public String clientId() {
        String id = header.clientId();
        return id == null ? "" : id;
    }

    @Override
    public InetAddress clientAddress() {
        return authorization().principal().host();
    }

    @Override
    public KafkaPrincipal principal() {
        return authorization().principal().identity();
    }

    @Override
    public Authorization authorization() {
        return forwarded == null ? connection.authorization() : forwarded;
    }

    @Override
    public String listenerName() {
        return connection.listenerName();
    }

    @Override
    public boolean byExpiringToken() {
        return connection.session().byExpiringToken();
    }

    @Override
    public int member() {
        return connection.member();
    }

    @Override
    public void admitMember(int broker) {
        connection.login().onBrokerProved(broker);
    }

    @Override
    public void admitApplication() {
        connection.login().onApplicationAdmitted();
    }

    @Override
    public boolean isEncrypted() {
        return connection.session().isEncrypted();
    }

    @Override
    public String connectionId() {
        return connection.id();
    }

    @Override
    public Executor executor() {
        return connection.executor();
    }

    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        return connection.schedule(delayMs, action);
    }

    @Override
    public void reply(ApiMessage response) {
        connection.answer(this, response, header.apiVersion());
    }

    /** Answers in another version than the request's: only for ApiVersions. */
    void reply(ApiMessage response, short version) {
        connection.answer(this, response, version);
    }

    @Override
    public void noReply() {
        connection.answer(this, null, header.apiVersion());
    }

    @Override
    public void fail(Throwable error) {
        AbstractResponse response = null;
        try {
            response = body == null ? null : body.getErrorResponse(error);
        } catch (RuntimeException e) {
            // kafka-clients cannot answer all that it can read, such as a produce request without records
        }
        if (response == null) { // a private request has no such answer at all
            connection.sayBadInput("no error response can be built for its " + name() + ": " + error);
            closeConnection();
        } else {
            reply(response.data());
        }
    }

    @Override
    public void closeConnection() {
        connection.closeAfterError(chain == null ? this : chain.outer());
    }

    @Override
    public void onClose(Runnable action) {
        connection.onClose(this, action);
    }

    @Override
    public void onDisconnect(Runnable action) {
        connection.channel().closeFuture().addListener(closed -> action.run());
    }
}
