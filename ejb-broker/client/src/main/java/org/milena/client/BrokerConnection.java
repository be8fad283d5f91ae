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
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.RequestUtils;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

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
    private ApiVersionsResponseData introduction;

    private BrokerConnection(Endpoint endpoint, Transport transport, ClientConfig config) {
        this.endpoint = endpoint;
        this.transport = transport;
        this.clientId = config.clientId();
        this.requestTimeoutMs = config.requestTimeoutMs();
    }

    /** @throws ClientException nobody there, or it does not speak as we do; the transport is closed then */
    static BrokerConnection open(Endpoint endpoint, Transport transport, ClientConfig config, Deadline deadline) throws ClientException {
        return open(endpoint, transport, ClientSoftware.CONNECTOR, config, deadline);
    }

    static BrokerConnection open(Endpoint endpoint, Transport transport, ClientSoftware software, ClientConfig config, Deadline deadline)
            throws ClientException {
        BrokerConnection connection = new BrokerConnection(endpoint, transport, config);
        try {
            connection.introduce(software, deadline);
            return connection;
        } catch (ClientException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    private void introduce(ClientSoftware software, Deadline deadline) throws ClientException {
        String version = BrokerConnection.class.getPackage().getImplementationVersion();
        ApiVersionsRequestData request = new ApiVersionsRequestData().setClientSoftwareName(software.softwareName())
                .setClientSoftwareVersion(version == null ? "unknown" : version);
        ApiVersionsResponseData answer;
        try {
            answer = (ApiVersionsResponseData) send(ApiKeys.API_VERSIONS, API_VERSIONS_VERSION, request).await(deadline);
        } catch (ClientException e) {
            ClientException unreachable = ClientException.unreachable(e.getMessage(), e.getCause());
            throw deadline.over() ? unreachable.cutShort() : unreachable;
        }
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of(endpoint + " does not speak our protocol: " + error + " to ApiVersions", error);
        }
        introduction = answer;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** One that has owed an answer for {@code request.timeout.ms} is closed: whoever asked may not have waited so long. */
    boolean isOpen() {
        if (underWay.get() > 0 && System.nanoTime() - heardNanos > TimeUnit.MILLISECONDS.toNanos(requestTimeoutMs)) {
            close();
        }
        return transport.isOpen();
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

    boolean serves(PrivateApiKey api) {
        return introduction.apiKeys().find(api.id()) != null;
    }

    /** Sends; {@link Answer#await} waits. */
    Answer<ApiMessage> send(ApiKeys key, short version, ApiMessage request) {
        RequestHeaderData header = header(key.id, version);
        ByteBuffer frame = RequestUtils.serialize(header, key.requestHeaderVersion(version), request, version);
        return new Answer<>(key.name(), key.responseHeaderVersion(version), header.correlationId(), Deadline.after(requestTimeoutMs),
                sent(frame), bytes -> {
                    ApiMessage response = ApiMessageType.fromApiKey(key.id).newResponse();
                    response.read(new ByteBufferAccessor(bytes), version);
                    return response;
                });
    }

    /** Sends a private request, in the version of its schema. */
    <T> Answer<T> send(PrivateApiKey api, Struct request, Function<Struct, T> response) {
        short version = api.versionOf(request);
        RequestHeaderData header = header(api.id(), version);
        ByteBuffer frame = RequestUtils.serialize(header, PrivateApiKey.REQUEST_HEADER_VERSION, new StructMessage(api, request), version);
        return new Answer<>(api.apiName(), PrivateApiKey.RESPONSE_HEADER_VERSION, header.correlationId(), Deadline.after(requestTimeoutMs),
                sent(frame), bytes -> response.apply(api.responseSchema(version).read(bytes)));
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

    /** An answer under way. */
    final class Answer<T> {

        private final String key;
        private final short headerVersion;
        private final int id;
        private final Deadline patience;
        private final CompletableFuture<ByteBuffer> frame;
        private final Function<ByteBuffer, T> body;

        private Answer(String key, short headerVersion, int id, Deadline patience, CompletableFuture<ByteBuffer> frame, Function<ByteBuffer, T> body) {
            this.key = key;
            this.headerVersion = headerVersion;
            this.id = id;
            this.patience = patience;
            this.frame = frame;
            this.body = body;
        }

        /**
         * Waits until the earlier of the deadline and {@code request.timeout.ms} after the request. A connection that takes longer than
         * the latter is closed.
         *
         * @throws ClientException no answer came
         */
        T await(Deadline deadline) throws ClientException {
            try {
                return read(frame.get(Math.min(deadline.remainingNanos(), patience.remainingNanos()), TimeUnit.NANOSECONDS));
            } catch (InterruptedException e) {
                throw ClientException.interrupted(e);
            } catch (ExecutionException e) {
                throw ClientException.unanswered(String.valueOf(e.getCause().getMessage()), e.getCause());
            } catch (TimeoutException e) {
                if (patience.over()) {
                    close();
                    throw ClientException.unanswered(endpoint + " gave no answer to " + key + " within " + patience.millis() + " ms", e);
                }
                throw ClientException.unanswered(endpoint + " had no answer to " + key + " yet", e).cutShort();
            } catch (RuntimeException e) { // not what the protocol says
                close();
                throw ClientException.unanswered(endpoint + " gave an answer to " + key + " that can't be read: " + e, e);
            }
        }

        /** Completed when the answer, or the end of waiting for it, is there; for waiting on several. */
        CompletableFuture<?> arrival() {
            return frame;
        }

        /** Whether {@link #await} need not wait. */
        boolean isThere() {
            return frame.isDone() || patience.over();
        }

        private T read(ByteBuffer bytes) {
            int answered = new ResponseHeaderData(new ByteBufferAccessor(bytes), headerVersion).correlationId();
            if (answered != id) {
                throw new IllegalStateException("it answers request " + answered + ", not " + id);
            }
            return body.apply(bytes);
        }
    }
}
