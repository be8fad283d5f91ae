package org.milena.broker.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.authorizer.Principal;
import org.milena.protocol.PrivateApiKey;

/**
 * Sends requests to the other brokers of the cluster. No method blocks. The returned futures complete on any thread, so their callbacks must not
 * block. If a request times out or its connection fails, the future fails with a {@link org.apache.kafka.common.errors.RetriableException}; the
 * request may or may not have been executed.
 */
public interface InterBrokerSender {

    /**
     * Sends a request of the Kafka protocol. The caller must choose a version that the other broker supports.
     *
     * @param broker the id of the receiver, whose address is taken from the metadata image
     */
    CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request);

    /**
     * Sends a Fetch request. The records of the response may be in a pooled buffer, which the caller releases through {@code recordsReleased}.
     *
     * @param recordsReleased a stage that the caller completes to return the buffer to the pool. The caller must complete it after the returned
     *     future has succeeded or failed, and must not read the records afterwards
     */
    default CompletableFuture<ApiMessage> fetch(int broker, short version, FetchRequestData request, CompletionStage<?> recordsReleased) {
        return send(broker, ApiKeys.FETCH, version, request);
    }

    /**
     * Asks for a broker's metadata as a client does, in a version that every release has. It creates no topic.
     *
     * @param topics null for all
     */
    default CompletableFuture<MetadataResponseData> metadata(int broker, List<String> topics) {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(topics == null ? null : topics.stream().map(name -> new MetadataRequestTopic().setName(name)).toList());
        return send(broker, ApiKeys.METADATA, (short) 12, request).thenApply(MetadataResponseData.class::cast);
    }

    /**
     * Sends a request of one of Milena's private APIs, which are not part of the Kafka protocol. If the receiver runs an older release that lacks
     * {@linkplain PrivateApiKey#isOptional the API}, the future fails with {@code UnsupportedVersionException}.
     */
    CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request);

    /** As {@link #sendPrivate}. */
    default <R extends ApiMessage> CompletableFuture<R> send(int broker, ApiMessage request, int version, Class<R> responseType) {
        return sendPrivate(broker, (short) version, request).thenApply(responseType::cast);
    }

    /** As {@link #sendPrivate}, in version 0. */
    default <R extends ApiMessage> CompletableFuture<R> send(int broker, ApiMessage request, Class<R> responseType) {
        return send(broker, request, 0, responseType);
    }

    /**
     * Returns a sender that forwards requests on behalf of a client. The receiving broker authorizes these requests against the client's principal
     * instead of this broker's.
     *
     * <p>The caller must still authorize each request before sending it, because a broker of an older release does not check the forwarded principal.
     */
    default InterBrokerSender onBehalfOf(Principal principal) {
        return this;
    }
}
