package org.milena.test.runtime;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.SentRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.DeliveryTime;
import org.milena.test.bridge.BrokerException;
import org.milena.test.bridge.RawRecord;
import org.milena.test.bridge.RawRecord.RawHeader;
import org.milena.test.bridge.RunningBroker;

/** Serves a test's requests with the console's operations. They need no connection, so they work however the listeners are secured. */
final class LocalBroker implements RunningBroker {

    static final Caller ADMINISTRATOR = new Caller("milena-test", Caller.Origin.APPLICATION, null);

    private static final long TIMEOUT_SECONDS = 60;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Broker broker;
    private final RecordOperations records;
    private final RegistryServer registry;
    private final BrokerThreads threads;

    LocalBroker(Broker broker, RegistryServer registry, BrokerThreads threads) {
        this.broker = broker;
        this.records = broker.operations().records();
        this.registry = registry;
        this.threads = threads;
    }

    @Override
    public String bootstrapServers() {
        BrokerConfig config = broker.config().get();
        String listener = config.listeners().get(0).name();
        String host = config.advertisedListeners().stream().filter(endpoint -> endpoint.name().equals(listener)).findFirst().orElseThrow().host();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + broker.server().addresses().get(0).getPort();
    }

    @Override
    public String schemaRegistryUrl() {
        return registry.url();
    }

    @Override
    public int partitionCount(String topic) {
        TopicImage image = broker.metadata().image().topic(topic);
        return image == null ? 0 : image.partitions().size();
    }

    @Override
    public void createTopic(String topic, int partitions, Map<String, String> configs) {
        call(() -> broker.operations().topics().create(ADMINISTRATOR, new NewTopic(topic, partitions, -1, configs)));
    }

    @Override
    public void deleteTopic(String topic) {
        call(() -> broker.operations().topics().delete(ADMINISTRATOR, topic));
    }

    @Override
    public void configureShareGroup(String group, Map<String, String> configs) {
        call(() -> broker.operations().shareGroups().alterSettings(ADMINISTRATOR, group, configs));
    }

    @Override
    public RawRecord send(String topic, RawRecord record) {
        if (partitionCount(topic) == 0 && broker.config().get().flag("auto.create.topics.enable")) {
            createAutomatically(topic);
        }
        NewRecord content = new NewRecord(record.partition(), record.timestamp(), record.key(), record.value(), headers(record));
        SentRecord sent = call(() -> records.send(ADMINISTRATOR, topic, content));
        return new RawRecord(sent.partition(), sent.offset(), record.timestamp(), record.key(), record.value(), record.headers(),
                record.deliveryTime());
    }

    private static List<Header> headers(RawRecord record) {
        List<Header> headers = new ArrayList<>();
        record.headers().forEach(header -> headers.add(new Header(header.name(), header.value())));
        if (record.deliveryTime() != null) {
            headers.removeIf(header -> header.name().equals(DeliveryTime.HEADER));
            try {
                headers.add(new Header(DeliveryTime.HEADER, DeliveryTime.format(record.deliveryTime())));
            } catch (IllegalArgumentException e) {
                throw new BrokerException("INVALID_RECORD", e.getMessage());
            }
        }
        return headers;
    }

    /** Null if the record has no valid one. */
    private static Instant deliveryTime(StoredRecord record) {
        return record.headers().stream().filter(header -> header.name().equals(DeliveryTime.HEADER)).reduce((earlier, last) -> last)
                .map(Header::value).map(DeliveryTime::parse).filter(millis -> millis != DeliveryTime.INVALID).map(Instant::ofEpochMilli).orElse(null);
    }

    private void createAutomatically(String topic) {
        try {
            createTopic(topic, -1, Map.of());
        } catch (BrokerException e) {
            if (!e.error().equals("TOPIC_ALREADY_EXISTS")) {
                throw e;
            }
            // Another client is creating it.
            long deadline = deadline();
            while (partitionCount(topic) == 0 && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    @Override
    public Offsets offsets(String topic, int partition) {
        RecordOperations.Offsets offsets = call(() -> records.offsets(ADMINISTRATOR, topic, partition));
        return new Offsets(offsets.first(), offsets.stableEnd(), offsets.end());
    }

    @Override
    public Page read(String topic, int partition, long offset) {
        RecordPage page = call(() -> records.read(ADMINISTRATOR, new RecordQuery(topic, partition, offset, RecordQuery.MAX_RECORDS, true)));
        List<RawRecord> read = new ArrayList<>();
        for (StoredRecord listed : page.records()) {
            StoredRecord stored = isTruncated(listed) ? readLarge(topic, partition, listed.offset()) : listed;
            if (stored.headers().size() >= RecordQuery.MAX_HEADERS || stored.headers().stream().anyMatch(LocalBroker::mayBeTruncated)) {
                throw tooLarge(topic, partition, stored.offset(), RecordQuery.MAX_HEADERS + " or more headers, or one of 16 KiB or more");
            }
            read.add(new RawRecord(partition, stored.offset(), stored.timestamp(), stored.key(), stored.value(),
                    stored.headers().stream().map(header -> new RawHeader(header.name(), header.value())).toList(), deliveryTime(stored)));
        }
        return new Page(read, page.next());
    }

    private StoredRecord readLarge(String topic, int partition, long offset) {
        StoredRecord record = call(() -> records.readLarge(ADMINISTRATOR, topic, partition, offset)).records().get(0);
        if (isTruncated(record)) {
            throw tooLarge(topic, partition, offset, "a key or value of more than 16 MiB");
        }
        return record;
    }

    private static BrokerException tooLarge(String topic, int partition, long offset, String excess) {
        return new BrokerException("RECORD_TOO_LARGE", "The record at offset " + offset + " of " + topic + "-" + partition + " has " + excess
                + ". Read it with a Kafka consumer.");
    }

    private static boolean mayBeTruncated(Header header) {
        return header.name().getBytes(StandardCharsets.UTF_8).length >= RecordQuery.MAX_HEADER_BYTES
                || header.value() != null && header.value().length >= RecordQuery.MAX_HEADER_BYTES;
    }

    private static boolean isTruncated(StoredRecord record) {
        return record.key() != null && record.key().length < record.keyBytes()
                || record.value() != null && record.value().length < record.valueBytes();
    }

    /** Retries while a new partition has no leader yet. */
    private static <T> T call(Supplier<CompletionStage<T>> operation) {
        long deadline = deadline();
        while (true) {
            try {
                return operation.get().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting for the test broker", e);
            } catch (TimeoutException e) {
                throw new BrokerException("REQUEST_TIMED_OUT", "The test broker did not respond within " + TIMEOUT_SECONDS + " s");
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof OperationException refusal)) {
                    throw new IllegalStateException("The test broker failed", e.getCause());
                }
                boolean leaderless = refusal.error().equals("NOT_LEADER_OR_FOLLOWER") || refusal.error().equals("LEADER_NOT_AVAILABLE");
                if (!leaderless || System.nanoTime() - deadline > 0) {
                    throw new BrokerException(refusal.error(), refusal.getMessage());
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    }

    @Override
    public void close() {
        try (broker) {
            registry.close();
        } finally {
            threads.join();
        }
    }
}
