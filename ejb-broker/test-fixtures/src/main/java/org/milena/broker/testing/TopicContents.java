package org.milena.broker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.testing.Wait;

/**
 * Reads a topic from its start to its end. Transaction markers follow the response to a commit, so every read first waits for the markers of
 * the transactions that have ended. It does not wait for open transactions.
 */
public final class TopicContents {

    private final Properties client;
    private final String topic;
    private final IntPredicate selected;

    private TopicContents(Properties client, String topic, IntPredicate selected) {
        this.client = client;
        this.topic = topic;
        this.selected = selected;
    }

    /** @param client the bootstrap servers and any consumer configs, such as {@code isolation.level} */
    public static TopicContents of(Properties client, String topic) {
        return new TopicContents(client, topic, partition -> true);
    }

    /** A {@code read_committed} reader. */
    public static TopicContents committed(EmbeddedBroker broker, String topic) {
        return of(broker.properties("isolation.level", "read_committed"), topic);
    }

    /** A reader of only this partition. */
    public TopicContents partition(int index) {
        return new TopicContents(client, topic, partition -> partition == index);
    }

    /** The values that the topic has now, in order within each partition. */
    public List<String> values() {
        return atLeast(0).stream().map(ConsumerRecord::value).toList();
    }

    /** The records that the topic has now, in order within each partition. */
    public List<ConsumerRecord<String, String>> records() {
        return atLeast(0);
    }

    /** Waits for this number of records, and fails if there are more. */
    public List<ConsumerRecord<String, String>> exactly(int count) {
        List<ConsumerRecord<String, String>> records = atLeast(count);
        assertThat(records).hasSize(count);
        return records;
    }

    private List<ConsumerRecord<String, String>> atLeast(int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = Wait.forValue("the partitions of " + topic, () -> consumer.partitionsFor(topic).stream()
                    .filter(info -> selected.test(info.partition())).map(info -> new TopicPartition(topic, info.partition())).toList(),
                    found -> !found.isEmpty());
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Runnable poll = () -> consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            Wait.forValue(count + " records of " + topic, () -> {
                poll.run();
                return records.size();
            }, size -> size >= count);
            awaitMarkers(client);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Wait.until("the end offsets " + ends, () -> {
                poll.run();
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return records;
    }

    /** Waits until the markers of every transaction that ended before this call are written, in the whole cluster. */
    public static void awaitMarkers(Admin admin) {
        List<Collection<TransactionListing>> listings = new ArrayList<>();
        // Other producers may keep ending transactions, so only those count that were in every listing.
        Wait.forValue("the markers of all ended transactions", () -> {
            listings.add(Wait.forValue("the transactions of all brokers", () -> endingTransactions(admin), Optional::isPresent).orElseThrow());
            return listings.get(0).stream().filter(each -> listings.stream().allMatch(listing -> listing.contains(each))).toList();
        }, List::isEmpty);
    }

    /** Empty if a restarted broker is missing from the admin client's cached metadata, for which the client throws "Unexpected key set". */
    private static Optional<Collection<TransactionListing>> endingTransactions(Admin admin) throws ExecutionException, InterruptedException {
        try {
            return Optional.of(admin.listTransactions(new ListTransactionsOptions()
                    .filterStates(List.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT))).all().get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static void awaitMarkers(Properties client) {
        try (Admin admin = Admin.create(client)) {
            awaitMarkers(admin);
        }
    }
}
