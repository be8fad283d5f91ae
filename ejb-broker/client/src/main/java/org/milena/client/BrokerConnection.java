package org.milena.client;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.milena.client.security.HandshakeException;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.PrivateApiKey;

/**
 * Requests and answers over one {@link Transport}. Begins with ApiVersions, where this client reports its software name (KIP-511).
 * Thread-safe; requests of many threads are under way at a time.
 */
final class BrokerConnection implements AutoCloseable {

    private static final short API_VERSIONS_VERSION = 3;

    private final Endpoint endpoint;
    private final Transport transport;
    private final String clientId;
    private final int requestTimeoutMs;
    private final AtomicInteger correlation = new AtomicInteger();
    private final AtomicInteger underWay = new AtomicInteger();
    /** When something was last answered, or asked while nothing else was under way. */
    private volatile long heardNanos;
    /** Until then the broker reads nothing from this connection, because the client has exceeded a quota (KIP-219). */
    private volatile long throttledUntilNanos = System.nanoTime();
    private ApiVersionsResponseData introduction;
    private long loggedInNanos;
    private long lifetimeNanos = Long.MAX_VALUE;

    private BrokerConnection(Endpoint endpoint, Transport transport, ClientConfig config) {
        this.endpoint = endpoint;
        this.transport = transport;
        this.clientId = config.clientId();
        this.requestTimeoutMs = config.requestTimeoutMs();
    }

    /** @throws ClientException nobody there, or it does not speak as we do; the transport is closed then */
    static BrokerConnection open(Endpoint endpoint, Transport transport, ClientConfig config, Deadline deadline) throws ClientException {
        return open(endpoint, transport, null, ClientSoftware.CONNECTOR, config, deadline);
    }

    /** @param login null without SASL */
    static BrokerConnection open(Endpoint endpoint, Transport transport, SaslLogin login, ClientSoftware software, ClientConfig config,
                                 Deadline deadline) throws ClientException {
        BrokerConnection connection = new BrokerConnection(endpoint, transport, config);
        try {
            connection.setUp(login, software, deadline);
            return connection;
        } catch (ClientException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    private void setUp(SaslLogin login, ClientSoftware software, Deadline deadline) throws ClientException {
        try {
            introduce(software, deadline);
            if (login != null) {
                login.logIn(this, deadline);
                introduce(software, deadline); // a broker need not list everything before the login
            }
        } catch (ClientException e) {
            if (!e.outcomeUnknown()) {
                throw e;
            }
            if (e.getCause() instanceof HandshakeException refused) {
                throw ClientException.notAuthenticated(refused.getMessage(), null, refused);
            }
            ClientException unreachable = ClientException.unreachable(e.getMessage(), e.getCause());
            throw deadline.over() ? unreachable.cutShort() : unreachable;
        }
    }

    private void introduce(ClientSoftware software, Deadline deadline) throws ClientException {
        String version = BrokerConnection.class.getPackage().getImplementationVersion();
        ApiVersionsRequestData request = new ApiVersionsRequestData().setClientSoftwareName(software.softwareName())
                .setClientSoftwareVersion(version == null ? "unknown" : version);
        ApiVersionsResponseData answer = (ApiVersionsResponseData) send(ApiKeys.API_VERSIONS, API_VERSIONS_VERSION, request).await(deadline);
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of(endpoint + " is not compatible with this client: it returned " + error + " for ApiVersions", error);
        }
        introduction = answer;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** One that has owed an answer for {@code request.timeout.ms} is closed: whoever asked may not have waited so long. */
    boolean isOpen() {
        if (underWay.get() > 0 && nanosUntilTimeout(heardNanos) == 0) {
            close();
        }
        return transport.isOpen();
    }

    /** What is left of {@code request.timeout.ms}, which starts only when the broker reads again. */
    private long nanosUntilTimeout(long sinceNanos) {
        long now = System.nanoTime();
        return Math.max(0, TimeUnit.MILLISECONDS.toNanos(requestTimeoutMs) - Math.min(now - sinceNanos, now - throttledUntilNanos));
    }

    boolean isThrottled() {
        return throttledUntilNanos - System.nanoTime() > 0;
    }

    private synchronized void throttle(int millis) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        if (until - throttledUntilNanos > 0) {
            throttledUntilNanos = until;
        }
    }

    /** Called during the login, before other threads see this connection. */
    void expiresAfter(long sinceNanos, long lifetimeMs) {
        loggedInNanos = sinceNanos;
        lifetimeNanos = TimeUnit.MILLISECONDS.toNanos(lifetimeMs);
    }

    /** In the last fifth of its login's lifetime a connection gets no new callers. Those who have it can still finish. */
    boolean isRetired() {
        return lifetimeNanos != Long.MAX_VALUE && System.nanoTime() - loggedInNanos > lifetimeNanos / 5 * 4;
    }

    /** Closes a retired connection once its login has expired and its last response has arrived. Returns whether it is closed. */
    boolean closeIfExpired() {
        if (isRetired() && System.nanoTime() - loggedInNanos > lifetimeNanos && underWay() == 0) {
            close();
        }
        return !isOpen();
    }

    /**
     * The latest version that both sides speak.
     *
     * @throws ClientException there is none
     */
    short version(ApiKeys key, int oldest, int latest) throws ClientException {
        ApiVersionsResponseData.ApiVersion served = introduction.apiKeys().find(key.id);
        if (served == null || served.maxVersion() < oldest || served.minVersion() > latest) {
            throw ClientException.of(endpoint + " does not serve " + key + " in a version from " + oldest + " to " + latest
                    + (served == null ? "" : " but " + served.minVersion() + " to " + served.maxVersion())
                    + "; Milena or Apache Kafka 4.0 or newer is needed", Errors.UNSUPPORTED_VERSION);
        }
        return (short) Math.min(latest, served.maxVersion());
    }

    /** The level of a feature that the cluster has agreed on; 0 where it has none (KIP-584). */
    short feature(String name) {
        var agreed = introduction.finalizedFeatures().find(name);
        return agreed == null ? 0 : agreed.maxVersionLevel();
    }

    /** Does it prepare branches of distributed transactions? Apache Kafka does not. */
    boolean servesBranches() {
        return serves(PrivateApiKey.XA_BRANCHES);
    }

    /** Also whether it has the queue options of share groups, which came with the same release. */
    boolean knowsPrivateAcknowledgeTypes() {
        return serves(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE, PrivateAcknowledgeTypes.TXN_SHARE_ACKNOWLEDGE_VERSION);
    }

    boolean serves(PrivateApiKey api) {
        return introduction.apiKeys().find(api.id()) != null;
    }

    boolean serves(PrivateApiKey api, short version) {
        return serves(api) && introduction.apiKeys().find(api.id()).maxVersion() >= version;
    }

    /** Sends; {@link Answer#await} waits. */
    Answer<ApiMessage> send(ApiKeys key, short version, ApiMessage request) {
        return send(call(key, version, request));
    }

    /** Sends a private request in version 0. */
    <R extends ApiMessage> Answer<R> send(ApiMessage request, Class<R> responseType) {
        return send(call(request, 0, responseType));
    }

    <T> Answer<T> send(Call<T> call) {
        return new Answer<>(call, sent(call.frame));
    }

    /** Encodes a request for this connection, without sending it. */
    Call<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
        RequestHeaderData header = header(key.id, version);
        ByteBuffer frame = RequestUtils.serialize(header, key.requestHeaderVersion(version), request, version);
        return new Call<>(key.name(), key.responseHeaderVersion(version), header.correlationId(),
                frame, bytes -> {
                    ApiMessage response = ApiMessageType.fromApiKey(key.id).newResponse();
                    response.read(new ByteBufferAccessor(bytes), version);
                    int throttleMs = ThrottleTime.millis(key, response);
                    if (throttleMs > 0) {
                        throttle(throttleMs);
                    }
                    return response;
                });
    }

    /** Encodes a private request. */
    <R extends ApiMessage> Call<R> call(ApiMessage request, int version, Class<R> responseType) {
        PrivateApiKey api = PrivateApiKey.of(request);
        RequestHeaderData header = header(api.id(), (short) version);
        ByteBuffer frame = RequestUtils.serialize(header, PrivateApiKey.REQUEST_HEADER_VERSION, request, (short) version);
        return new Call<>(api.apiName(), PrivateApiKey.RESPONSE_HEADER_VERSION, header.correlationId(),
                frame, bytes -> responseType.cast(api.readResponse(bytes, (short) version)));
    }

    private CompletableFuture<ByteBuffer> sent(ByteBuffer frame) {
        if (underWay.get() == 0) {
            heardNanos = System.nanoTime();
        }
        underWay.incrementAndGet();
        return transport.send(frame).whenComplete((answer, error) -> {
            heardNanos = System.nanoTime();
            underWay.decrementAndGet();
        }).toCompletableFuture();
    }

    /** How many requests have no answer yet. */
    int underWay() {
        return underWay.get();
    }

    private RequestHeaderData header(short key, short version) {
        return new RequestHeaderData().setRequestApiKey(key).setRequestApiVersion(version).setCorrelationId(correlation.getAndIncrement())
                .setClientId(clientId);
    }

    @Override
    public void close() {
        transport.close();
    }

    /** An encoded request, and how to read its response. */
    record Call<T>(String key, short headerVersion, int id, ByteBuffer frame, Function<ByteBuffer, T> body) {

        /** A conversion that fails counts as a response that cannot be parsed. */
        <U> Call<U> map(Function<T, U> conversion) {
            return new Call<>(key, headerVersion, id, frame, body.andThen(conversion));
        }

        T read(ByteBuffer bytes) {
            int answered = new ResponseHeaderData(new ByteBufferAccessor(bytes), headerVersion).correlationId();
            if (answered != id) {
                throw new IllegalStateException("the response has correlation id " + answered + ", expected " + id);
            }
            return body.apply(bytes);
        }
    }

    /** An answer under way. */
    final class Answer<T> {

        private final String key;
        private final Call<T> call;
        private final long sentNanos = System.nanoTime();
        private final CompletableFuture<ByteBuffer> frame;

        private Answer(Call<T> call, CompletableFuture<ByteBuffer> frame) {
            this.key = call.key;
            this.call = call;
            this.frame = frame;
        }

        /**
         * Waits until the earlier of the deadline and {@code request.timeout.ms} after the request. A connection that takes longer than
         * the latter is closed. Time in which the broker throttles the connection counts against neither.
         *
         * @throws ClientException no answer came
         */
        T await(Deadline deadline) throws ClientException {
            try {
                return call.read(awaitFrame(deadline));
            } catch (InterruptedException e) {
                throw ClientException.interrupted(e);
            } catch (ExecutionException e) {
                throw ClientException.unanswered(String.valueOf(e.getCause().getMessage()), e.getCause());
            } catch (TimeoutException e) {
                if (nanosUntilTimeout(sentNanos) == 0) {
                    close();
                    throw ClientException.unanswered(endpoint + " did not respond to " + key + " within " + requestTimeoutMs + " ms", e);
                }
                throw ClientException.unanswered(endpoint + " has not responded to " + key + " yet", e).cutShort();
            } catch (RuntimeException e) { // not what the protocol says
                close();
                throw ClientException.unanswered(endpoint + " sent a response to " + key + " that cannot be parsed: " + e, e);
            }
        }

        private ByteBuffer awaitFrame(Deadline deadline) throws InterruptedException, ExecutionException, TimeoutException {
            long since = System.nanoTime();
            while (true) {
                long throttledUntil = throttledUntilNanos;
                if (!frame.isDone()) {
                    deadline.excludeThrottling(since, throttledUntil);
                }
                try {
                    return frame.get(Math.min(deadline.remainingNanos(), nanosUntilTimeout(sentNanos)), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (throttledUntil == throttledUntilNanos) { // else the response to an earlier request has announced more throttling
                        throw e;
                    }
                }
            }
        }

        /** Completed when the answer, or the end of waiting for it, is there; for waiting on several. */
        CompletableFuture<?> arrival() {
            return frame;
        }

        /** Whether {@link #await} need not wait. */
        boolean isThere() {
            return frame.isDone() || nanosUntilTimeout(sentNanos) == 0;
        }
    }
}
