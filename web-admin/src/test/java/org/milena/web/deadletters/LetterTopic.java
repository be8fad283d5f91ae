package org.milena.web.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.common.DeadLetterHeaders;
import org.milena.records.content.ContentReader;
import org.milena.testing.Wait;
import org.milena.web.deadletters.DeadLetterReader.LetterPage;
import org.milena.web.deadletters.LetterJob.Action;
import org.milena.web.deadletters.LetterJob.Report;
import org.milena.web.page.Await;

/** A new dead-letter topic and its original topic, each with two partitions, and what an operator does with them. */
final class LetterTopic {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    static final ContentReader CONTENT = new ContentReader(null);
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    final String original = "orders" + NUMBERS.incrementAndGet();
    final String name = original + ".DLT";
    final LetterSources sources;
    final DeadLetterCounts counts = new DeadLetterCounts();
    private final EmbeddedBroker broker;
    private final Producer<String, String> producer;

    /** @param producer a transactional one */
    LetterTopic(EmbeddedBroker broker, Producer<String, String> producer, Map<String, String> configs) {
        this.broker = broker;
        this.producer = producer;
        Operations operations = broker.broker().operations();
        this.sources = new LetterSources(operations.topics(), operations.records(), operations.groups(), operations.shareGroups(), operations.jms());
        counts.start(sources, Runnable::run);
        Await.result(sources.topics().create(ANNA, new NewTopic(original, 2, 1, Map.of())));
        Await.result(sources.topics().create(ANNA, new NewTopic(name, 2, 1, configs)));
        Wait.until("the partitions are led", () -> Stream.of(original, name)
                .allMatch(topic -> broker.broker().replicas().led(topic, 0) != null && broker.broker().replicas().led(topic, 1) != null));
    }

    static EmbeddedBroker startBroker(Path directory) {
        EmbeddedBroker broker = EmbeddedBroker.start(directory, new InMemoryMetadataStore(), Map.of("offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1", "group.share.max.record.lock.duration.ms", "600000",
                "group.share.record.lock.duration.ms", "600000"));
        broker.delayMarkers(5);
        return broker;
    }

    static Producer<String, String> startProducer(EmbeddedBroker broker) {
        Producer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "connector", "transaction.timeout.ms", "600000",
                "retry.backoff.ms", "5"), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /**
     * A dead letter from partition 1 of the original topic.
     *
     * @param headers the connector's headers without their prefix, as alternating names and values. They override the origin
     */
    ProducerRecord<String, String> letter(int partition, String value, String... headers) {
        ProducerRecord<String, String> letter = new ProducerRecord<>(name, partition, value, value);
        List<String> all = Stream.concat(Stream.of("topic", original, "partition", "1"), Stream.of(headers)).toList();
        for (int i = 0; i < all.size(); i += 2) {
            letter.headers().add(DeadLetterHeaders.PREFIX + all.get(i), all.get(i + 1).getBytes(UTF_8));
        }
        return letter;
    }

    /** Writes in a transaction, as the connector does, so a marker follows in the log. */
    void write(List<ProducerRecord<String, String>> letters) {
        producer.beginTransaction();
        letters.forEach(producer::send);
        producer.flush();
        producer.commitTransaction();
        broker.awaitMarkers();
    }

    void write(int partition, String value, String... headers) {
        write(List.of(letter(partition, value, headers)));
    }

    DeadLetterReader reader() {
        LetterLog log = new LetterLog(sources, ANNA, name);
        return new DeadLetterReader(log, counts.current(log), CONTENT);
    }

    LetterCount count(LetterFilter filter) {
        return reader().count(filter).count();
    }

    /** The values of the open dead letters on all pages. Their number must be the count. */
    List<String> open(LetterFilter filter) {
        DeadLetterReader reader = reader();
        List<String> values = new ArrayList<>();
        for (LetterCursor from = LetterCursor.START; from != null;) {
            LetterPage page = reader.read(filter, false, from, 1_000);
            values.addAll(values(page));
            from = page.next();
        }
        assertThat(reader.count(filter).count()).isEqualTo(new LetterCount(values.size(), true));
        return values;
    }

    List<String> open() {
        return open(LetterFilter.NONE);
    }

    static List<String> values(LetterPage page) {
        return page.letters().stream().map(letter -> new String(letter.record().value(), UTF_8)).toList();
    }

    LetterJob job(Caller caller, Action action, LetterSelection selection) {
        return new LetterJob(sources, caller, name, action, selection, CONTENT);
    }

    Report run(Action action, LetterSelection selection) {
        LetterJob job = job(ANNA, action, selection);
        job.run();
        return job.report();
    }

    Report run(Action action, LetterFilter filter) {
        return run(action, LetterSelection.matching(filter, null));
    }

    /** What a consumer of partition 1 of the original topic gets, even if it reads uncommitted records. */
    List<String> replayed() {
        List<String> values = new ArrayList<>();
        RecordPage page = new RecordPage(List.of(), 0, 1);
        while (page.next() < page.end()) {
            page = Await.result(sources.records().read(ANNA, new RecordQuery(original, 1, page.next(), 1_000, false)));
            page.records().forEach(record -> values.add(new String(record.value(), UTF_8)));
        }
        return values;
    }

    /** The committed offset of the group that holds the marks. */
    long watermark(int partition) {
        return Await.result(sources.groups().committedOffsets(ANNA, name + ".replayed")).get(partition).offset();
    }
}
