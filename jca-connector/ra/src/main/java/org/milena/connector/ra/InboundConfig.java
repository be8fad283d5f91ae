package org.milena.connector.ra;

import org.milena.client.ClientConfig;
import org.milena.client.ConsumerConfig;
import org.milena.client.ShareOptions;
import org.milena.common.retry.Backoff;

/**
 * What an activation does, checked.
 *
 * @param client              how it talks to the broker
 * @param consumer            what it consumes
 * @param queue               whether the group is a share group
 * @param batch               the most records of one delivery; 0: they are delivered one by one
 * @param maxConcurrency      the most deliveries at a time; in a consumer group, one for each partition
 * @param deliveryCountLimit  after so many deliveries a record goes to the dead-letter topic; 0: never
 * @param redeliveryBackoffMs the pause after the first failed delivery; doubles with each
 * @param deadLetterTopic     its name, with {@value #TOPIC} for that of the record
 * @param resourceManager     under which name deliveries take part in transactions; null: in none
 * @param resourceOutageTimeoutMs how long a record may fail like an unavailable resource before its failures count as deliveries
 * @param options             those of a queue; none for a consumer group
 */
record InboundConfig(ClientSettings client, ConsumerConfig consumer, boolean queue, int batch, int maxConcurrency, int deliveryCountLimit,
                     int redeliveryBackoffMs, int redeliveryBackoffMaxMs, String deadLetterTopic, int transactionTimeoutMs,
                     String resourceManager, int resourceOutageTimeoutMs, ShareOptions options) {

    static final String TOPIC = "{topic}";

    boolean isBatch() {
        return batch > 0;
    }

    long redeliveryDelayMs(int attempts) {
        return new Backoff(redeliveryBackoffMs, redeliveryBackoffMaxMs).delayMs(attempts - 1);
    }

    /** The delay after a delivery that failed for a reason other than the record. */
    long postponementMs(int earlierPostponements) {
        return new Backoff(clientConfig().retryBackoffMs(), 10_000).delayMs(earlierPostponements);
    }

    String deadLetterTopic(String topic) {
        return deadLetterTopic.replace(TOPIC, topic);
    }

    InboundConfig withRedeliveryBackoff(int backoffMs, int maxBackoffMs) {
        return new InboundConfig(client, consumer, queue, batch, maxConcurrency, deliveryCountLimit, backoffMs, maxBackoffMs, deadLetterTopic,
                transactionTimeoutMs, resourceManager, resourceOutageTimeoutMs, options);
    }

    ClientConfig clientConfig() {
        return client.config();
    }
}
