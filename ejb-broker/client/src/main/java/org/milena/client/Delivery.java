package org.milena.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/**
 * One send of records: batches for their partitions, sent in rounds, of each partition one batch at a time, until all are acknowledged,
 * refused, or out of time. A batch that gets no answer, or an answer that asks for it, is sent again with the same sequence numbers; one that is too
 * large for its topic goes in halves.
 */
final class Delivery {

    /** The errors with which a broker refuses a whole batch because of some of its records. */
    static final Set<Errors> RECORD_ERRORS = Collections.unmodifiableSet(EnumSet.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP));

    /** A chain copies its records once more, and must stay below the broker's {@code socket.request.max.bytes}. */
    private static final int MAX_CHAINED_BYTES = 256 << 10;

    /** What became of one record: exactly one of the two is null. */
    record Outcome(RecordMetadata metadata, ClientException failure) {
    }

    private final Cluster cluster;
    private final BatchOwner producer;
    private final Deadline deadline;
    private final Map<TopicPartition, Deque<Batch>> waiting = new LinkedHashMap<>();
    /** The codecs that remain to be tried if the broker refuses a single record as too large. */
    private Iterator<CompressionType> fallbackCodecs = Collections.emptyIterator();
    private CompressionType compression;
    private RecordMetadata[] results;
    /** The failure of each record, if the records are independent of each other; otherwise null. */
    private ClientException[] failures;
    private boolean durable;
    private Batch refused;
    /** Since the round began a batch was acknowledged, refused or halved. */
    private boolean progress;

    Delivery(Cluster cluster, BatchOwner producer, Deadline deadline) {
        this.cluster = cluster;
        this.producer = producer;
        this.deadline = deadline;
        this.compression = cluster.config().compression();
    }

    /** Compresses the record if its topic requires that. Every consumer reads gzip, and zstd finds repetitions that are further apart. */
    List<RecordMetadata> deliverCompressingToFit(OutboundRecord record) throws ClientException {
        fallbackCodecs = List.of(CompressionType.GZIP, CompressionType.ZSTD).iterator();
        return deliver(List.of(record));
    }

    List<RecordMetadata> deliver(List<OutboundRecord> records) throws ClientException {
        return arrange(records).complete();
    }

    /** Sends the {@linkplain #arrange arranged} batches that are not acknowledged yet. */
    List<RecordMetadata> complete() throws ClientException {
        deliverOrRefuseAll();
        if (refused != null) {
            throw failure(results.length);
        }
        return Arrays.asList(results);
    }

    /** Whether one small request to this leader carries all arranged batches. */
    boolean fitsRequestTo(int nodeId) throws ClientException {
        long bytes = 0;
        for (Deque<Batch> batches : waiting.values()) {
            if (batches.size() > 1 || leader(batches.getFirst(), cluster.topic(batches.getFirst().topic(), deadline)) != nodeId) {
                return false;
            }
            bytes += batches.getFirst().bytes();
        }
        return bytes <= Math.min(MAX_CHAINED_BYTES, cluster.config().maxRequestBytes());
    }

    /** Adds the first attempt of batches that {@linkplain #fitsRequestTo fit one request}. */
    void addTo(RequestChain chain) throws ClientException {
        List<Batch> batches = waiting.values().stream().map(Deque::getFirst).toList();
        for (Batch batch : batches) {
            prepare(batch);
        }
        ProduceCall.addTo(chain, cluster.config(), producer.transactionalId(), batches, this::answered, this::failed);
    }

    /** Counts the batches of that attempt in a copy of the producer. */
    void advance(ProducerIdentity expected) {
        waiting.values().stream().map(Deque::getFirst).forEach(batch -> expected.advance(batch.topicId(), batch.partition(), batch.count()));
    }

    /** That attempt has succeeded. If its response was lost, the offsets are -1. */
    List<RecordMetadata> assumeAcknowledged() {
        List.copyOf(waiting.values()).forEach(batches -> acknowledged(batches.getFirst(), -1, -1));
        return Arrays.asList(results);
    }

    /**
     * Sends records that are independent of each other. A batch that is refused because of its records is halved until those records are alone,
     * and the others are delivered in their order.
     *
     * @param flush see {@link org.milena.protocol.PrivateProduceFields#DURABLE_TAG}
     * @throws ClientException a topic could not be found, and nothing was sent
     */
    List<Outcome> deliverEach(List<OutboundRecord> records, boolean flush) throws ClientException {
        durable = flush;
        results = new RecordMetadata[records.size()];
        failures = new ClientException[records.size()];
        long now = System.currentTimeMillis();
        for (int i = 0; i < records.size(); i++) {
            OutboundRecord record = records.get(i);
            Topic topic = cluster.topic(record.topic(), deadline);
            try {
                add(record, checkedSize(cluster, record, now), topic, i);
            } catch (ClientException e) {
                failures[i] = e;
            } catch (IllegalArgumentException e) {
                failures[i] = ClientException.of(e.getMessage(), Errors.INVALID_RECORD);
            }
        }
        deliverOrRefuseAll();
        List<Outcome> outcomes = new ArrayList<>(results.length);
        for (int i = 0; i < results.length; i++) {
            outcomes.add(new Outcome(results[i], failures[i]));
        }
        return outcomes;
    }

    private void deliverOrRefuseAll() {
        try {
            deliverAll();
        } catch (ClientException e) { // interrupted between two attempts
            List.copyOf(waiting.values()).forEach(batches -> refuse(batches.getFirst(), e));
        }
    }

    private void deliverAll() throws ClientException {
        for (int fruitless = 0; !waiting.isEmpty(); ) {
            progress = false;
            round();
            fruitless = progress ? 0 : fruitless + 1;
            if (!progress) {
                deadline.pause(cluster.config().backoff(fruitless - 1));
            }
            if (deadline.over()) {
                giveUp();
            }
        }
    }

    private ClientException failure(int records) {
        ClientException first = refused.failure();
        if (records == 1) {
            return first;
        }
        long missing = Arrays.stream(results).filter(r -> r == null).count();
        return first.withResults(missing + " of " + records + " records were not sent: " + first.getMessage(), Arrays.asList(results));
    }

    /** Chooses partitions and fills batches, before anything is sent. */
    Delivery arrange(List<OutboundRecord> records) throws ClientException {
        results = new RecordMetadata[records.size()];
        long now = System.currentTimeMillis();
        for (int i = 0; i < records.size(); i++) {
            OutboundRecord record = records.get(i);
            add(record, checkedSize(cluster, record, now), cluster.topic(record.topic(), deadline), i);
        }
        return this;
    }

    /** Throws what a delivery of the record would throw before its first Produce request. */
    static void check(Cluster cluster, OutboundRecord record, Deadline deadline) throws ClientException {
        checkedSize(cluster, record, System.currentTimeMillis());
        Topic topic = cluster.topic(record.topic(), deadline);
        if (record.partition().isPresent()) {
            cluster.partitioner().partition(record, topic);
        }
    }

    private static int checkedSize(Cluster cluster, OutboundRecord record, long now) throws ClientException {
        Batch.checkDeliveryTime(record, now);
        int most = cluster.config().maxRequestBytes();
        int size = Batch.size(record, now);
        if (size + DefaultRecordBatch.RECORD_BATCH_OVERHEAD > most) {
            throw ClientException.of("A record for " + record.topic() + " takes up to " + (size + DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                    + " bytes, more than max.request.size = " + most, Errors.MESSAGE_TOO_LARGE);
        }
        return size;
    }

    private void add(OutboundRecord record, int size, Topic topic, int index) {
        int partition = cluster.partitioner().partition(record, topic);
        Deque<Batch> batches = waiting.computeIfAbsent(new TopicPartition(record.topic(), partition), p -> new ArrayDeque<>());
        if (batches.isEmpty() || !batches.getLast().hasRoom(size, cluster.config().maxRequestBytes())) {
            batches.add(new Batch(record.topic(), partition));
        }
        batches.getLast().add(record, size, index);
    }

    /** Sends the first batch of every partition, to all leaders at once, then waits for the answers. */
    private void round() throws ClientException {
        Map<Integer, List<Batch>> byLeader = new LinkedHashMap<>();
        for (Deque<Batch> batches : List.copyOf(waiting.values())) {
            Batch batch = batches.getFirst();
            try {
                byLeader.computeIfAbsent(prepare(batch), leader -> new ArrayList<>()).add(batch);
            } catch (ClientException e) {
                failed(batch, e);
            }
        }
        List<ProduceCall> calls = new ArrayList<>();
        byLeader.forEach((leader, batches) -> {
            try {
                calls.addAll(ProduceCall.send(cluster.config(), cluster.leader(leader, deadline), producer.transactionalId(), durable, batches));
            } catch (ClientException e) {
                batches.forEach(batch -> failed(batch, e));
            }
        });
        for (ProduceCall call : calls) {
            call.await(deadline, this::answered, this::failed);
        }
    }

    /** @return the leader that the batch goes to now */
    private int prepare(Batch batch) throws ClientException {
        Topic topic = cluster.topic(batch.topic(), deadline);
        int leader = leader(batch, topic);
        if (leader < 0) {
            throw ClientException.of(batch.topic() + "-" + batch.partition() + " has no leader now", Errors.LEADER_NOT_AVAILABLE);
        }
        if (!batch.encodedFor(topic)) {
            batch.encode(producer.identity(deadline), producer.transactionalId() != null, topic, compression, System.currentTimeMillis());
        }
        return leader;
    }

    private static int leader(Batch batch, Topic topic) {
        return batch.partition() < topic.partitions() ? topic.leaders()[batch.partition()] : -1;
    }

    private void answered(Batch batch, PartitionProduceResponse answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (failures != null && RECORD_ERRORS.contains(error) && !batch.outcomeUnknown()) {
            isolate(batch, answer);
            return;
        }
        switch (error) {
            case NONE, DUPLICATE_SEQUENCE_NUMBER -> acknowledged(batch, error == Errors.NONE ? answer.baseOffset() : -1, answer.logAppendTimeMs());
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH -> forgotten(batch, answer);
            case REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND, NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, UNKNOWN_SERVER_ERROR -> {
                batch.unanswered(); // it may be in the log: brokers say these after they have appended, too
                failed(batch, said(batch, answer));
            }
            case MESSAGE_TOO_LARGE -> tooLarge(batch, answer);
            default -> failed(batch, said(batch, answer));
        }
    }

    private ClientException said(Batch batch, PartitionProduceResponse answer) {
        Errors error = Errors.forCode(answer.errorCode());
        String details = answer.errorMessage() == null ? error.message() : answer.errorMessage();
        return ClientException.of("The broker refused " + batch + " with " + error + ": " + details, error,
                Needs.toWrite(batch.topic()).inTransaction(producer.transactionalId()));
    }

    private void acknowledged(Batch batch, long baseOffset, long logAppendTime) {
        progress = true;
        batch.acknowledged();
        for (int i = 0; i < batch.count(); i++) {
            results[batch.indexes().get(i)] = new RecordMetadata(batch.topic(), batch.partition(), baseOffset < 0 ? -1 : baseOffset + i,
                    logAppendTime >= 0 ? logAppendTime : batch.timestamp(i));
        }
        remove(batch);
    }

    /** Halves a refused batch, or fails its only record. It has used no sequence numbers, so the next batch can follow. */
    private void isolate(Batch batch, PartitionProduceResponse answer) {
        if (batch.count() > 1) {
            halve(batch);
        } else {
            progress = true;
            failures[batch.indexes().get(0)] = said(batch, answer);
            remove(batch);
        }
    }

    private void remove(Batch batch) {
        TopicPartition key = new TopicPartition(batch.topic(), batch.partition());
        Deque<Batch> rest = waiting.get(key);
        rest.removeFirst();
        if (rest.isEmpty()) {
            waiting.remove(key);
        }
    }

    /** A topic's {@code max.message.bytes} is for whole batches: halves may fit. */
    private void tooLarge(Batch batch, PartitionProduceResponse answer) {
        if (fallbackCodecs.hasNext() && !batch.outcomeUnknown()) {
            progress = true;
            compression = fallbackCodecs.next();
            batch.discardEncoding();
            return;
        }
        if (batch.count() == 1 || batch.outcomeUnknown()) {
            failed(batch, said(batch, answer));
            return;
        }
        halve(batch);
    }

    private void halve(Batch batch) {
        progress = true;
        Deque<Batch> batches = waiting.get(new TopicPartition(batch.topic(), batch.partition()));
        batches.removeFirst();
        batches.addFirst(batch.part(batch.count() / 2, batch.count()));
        batches.addFirst(batch.part(0, batch.count() / 2));
    }

    /**
     * The broker does not know what this producer sent before, because it expired or was deleted. A first attempt can't be in the log:
     * it is sent once more by a new producer. A later one may be.
     */
    private void forgotten(Batch batch, PartitionProduceResponse answer) {
        boolean renewed = producer.renewIdentity();
        if (renewed && batch.attempts() == 1) {
            batch.failed(said(batch, answer));
            batch.discardEncoding();
        } else {
            if (batch.attempts() > 1) {
                batch.unanswered();
            }
            refuse(batch, said(batch, answer));
        }
    }

    private void failed(Batch batch, ClientException cause) {
        if (cause.outcomeUnknown()) {
            batch.unanswered();
        }
        if (!cause.retriable()) {
            refuse(batch, cause);
            return;
        }
        batch.failed(cause.orBefore(batch.failure()));
        if (cause.error().exception() instanceof InvalidMetadataException || cause.error() == Errors.NETWORK_EXCEPTION) {
            cluster.forget(batch.topic());
        }
    }

    /** It will not be sent, nor what follows it in its partition. */
    private void refuse(Batch batch, ClientException cause) {
        progress = true;
        batch.failed(batch.outcomeUnknown() ? cause.withOutcomeUnknown() : cause);
        if (batch.outcomeUnknown()) {
            producer.renewIdentity();
        }
        if (refused == null || batch.outcomeUnknown() && !refused.outcomeUnknown()) {
            refused = batch;
        }
        Deque<Batch> unsent = waiting.remove(new TopicPartition(batch.topic(), batch.partition()));
        if (failures != null) {
            unsent.forEach(each -> each.indexes().forEach(index -> failures[index] = batch.failure()));
        }
    }

    private void giveUp() {
        for (Deque<Batch> batches : List.copyOf(waiting.values())) {
            Batch batch = batches.getFirst();
            refuse(batch, ClientException.timedOut("Sending " + batch + " was not acknowledged", deadline, batch.failure(), batch.outcomeUnknown()));
        }
    }
}
