package org.milena.connect.migration;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The clients of the source or the target, for one thread. Every failure becomes a {@link MigrationException} that names the cluster. */
final class Cluster implements AutoCloseable {

    private static final int TIMEOUT_MS = 30_000;
    private static final Duration POLL = Duration.ofMillis(100);

    private final String label;
    private final Map<String, Object> properties;
    private final Admin admin;
    private Consumer<byte[], byte[]> consumer;
    private Consumer<byte[], byte[]> bulkConsumer;

    /** @param label begins a sentence */
    Cluster(String label, Map<String, String> client) {
        this.label = label;
        properties = new HashMap<>(client);
        properties.putAll(Map.of("client.id", "migration-" + Uuid.randomUuid(), "default.api.timeout.ms", TIMEOUT_MS, "request.timeout.ms",
                TIMEOUT_MS, "enable.metrics.push", false, "metric.reporters", ""));
        try {
            admin = Admin.create(properties);
        } catch (KafkaException e) {
            throw new MigrationException(MigrationException.INVALID, label + " has invalid connection settings: " + reason(e));
        }
    }

    static Cluster source(Map<String, String> client) {
        return new Cluster("The source " + client.get("bootstrap.servers"), client);
    }

    Admin admin() {
        return admin;
    }

    <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw failure(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Returns the broker's refusal, or null if the request succeeded. */
    ApiException refusal(KafkaFuture<?> future) {
        try {
            future.get();
            return null;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException refusal && !(refusal instanceof TimeoutException)) {
                return refusal;
            }
            throw failure(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Returns nothing if the cluster lacks the feature, or refuses the request. A refusal is added to the list. */
    <T> Optional<T> optional(KafkaFuture<T> future, String what, List<String> refusals) {
        ApiException refusal = refusal(future);
        if (refusal != null && !(refusal instanceof SecurityDisabledException || refusal instanceof GroupIdNotFoundException)) {
            refusals.add(what + ": " + (refusal instanceof AuthorizationException ? "not authorized" : reason(refusal)));
        }
        return refusal == null ? Optional.of(get(future)) : Optional.empty();
    }

    private MigrationException failure(Throwable cause) {
        return new MigrationException(MigrationException.UPSTREAM, label + (cause instanceof TimeoutException
                ? " did not respond in time. Check the address, the security protocol and the brokers' advertised listeners."
                : " refused a request: " + reason(cause)));
    }

    private static String reason(Throwable failure) {
        Throwable reason = failure;
        while (!(reason instanceof ApiException) && reason.getCause() != null) {
            reason = reason.getCause();
        }
        return reason.getMessage() == null ? reason.getClass().getSimpleName() : reason.getMessage();
    }

    String id() {
        return get(admin.describeCluster().clusterId());
    }

    Set<String> topicNames() {
        return get(admin.listTopics().names());
    }

    Map<String, TopicDescription> describe(Collection<String> topics) {
        return get(admin.describeTopics(topics).allTopicNames());
    }

    static List<TopicPartition> partitions(Collection<TopicDescription> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition()))).toList();
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    Map<String, KafkaFuture<Config>> configs(Collection<String> topics) {
        return admin.describeConfigs(topics.stream().map(Cluster::resource).toList(), new DescribeConfigsOptions().includeSynonyms(true))
                .values().entrySet().stream().collect(Collectors.toMap(each -> each.getKey().name(), Map.Entry::getValue));
    }

    Map<TopicPartition, Long> logStartOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, partition -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Long> lastStableOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, partition -> OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    Map<TopicPartition, Long> highWatermarks(Collection<TopicPartition> partitions) {
        return offsets(partitions, partition -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> spec, IsolationLevel isolation) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (!partitions.isEmpty()) {
            get(admin.listOffsets(partitions.stream().collect(Collectors.toMap(Function.identity(), spec)), new ListOffsetsOptions(isolation)).all())
                    .forEach((partition, found) -> offsets.put(partition, found.offset()));
        }
        return offsets;
    }

    /** Of all types of groups. */
    Set<String> groupIds() {
        return get(admin.listGroups().all()).stream().map(GroupListing::groupId).collect(Collectors.toSet());
    }

    /** Leaves out the groups that do not exist. */
    Map<String, ConsumerGroupDescription> describeGroups(Collection<String> groups) {
        Map<String, ConsumerGroupDescription> found = new HashMap<>();
        admin.describeConsumerGroups(groups).describedGroups().forEach((group, future) -> {
            if (!(refusal(future) instanceof GroupIdNotFoundException)) {
                found.put(group, get(future));
            }
        });
        return found;
    }

    /** One future for each group, since the user may lack the rights on some. */
    Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> committedOffsets(Collection<String> groups) {
        if (groups.isEmpty()) {
            return Map.of();
        }
        var result = admin.listConsumerGroupOffsets(groups.stream()
                .collect(Collectors.toMap(group -> group, group -> new ListConsumerGroupOffsetsSpec())));
        return groups.stream().collect(Collectors.toMap(group -> group, group -> result.partitionsToOffsetAndMetadata(group).thenApply(all -> {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(all);
            offsets.values().removeIf(offset -> offset == null);
            return offsets;
        })));
    }

    /** Returns each partition's first committed record at or after the offset. A partition without one is left out. */
    Map<TopicPartition, RecordMark> firstRecords(Map<TopicPartition, Long> from) {
        Map<TopicPartition, RecordMark> first = new HashMap<>();
        scan(from, record -> {
            first.put(new TopicPartition(record.topic(), record.partition()), RecordMark.of(record));
            return false;
        });
        return first;
    }

    /** Passes the committed records of each partition to the visitor, until it returns false or the partition ends. */
    void scan(Map<TopicPartition, Long> from, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        Map<TopicPartition, Long> ends = lastStableOffsets(from.keySet());
        Set<TopicPartition> open = new HashSet<>(from.keySet());
        open.removeIf(partition -> from.get(partition) >= ends.get(partition));
        if (open.isEmpty()) {
            return;
        }
        long deadline = System.nanoTime() + Duration.ofMillis(TIMEOUT_MS).toNanos();
        try {
            Consumer<byte[], byte[]> reader = consumer();
            reader.unsubscribe(); // discards what an earlier scan has fetched or paused
            reader.assign(open);
            open.forEach(partition -> reader.seek(partition, from.get(partition)));
            while (!open.isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException();
                }
                for (ConsumerRecord<byte[], byte[]> record : reader.poll(POLL)) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    if (open.contains(partition) && (record.offset() >= ends.get(partition) || !visitor.test(record))) {
                        open.remove(partition);
                    }
                }
                open.removeIf(partition -> reader.position(partition) >= ends.get(partition));
                reader.pause(reader.assignment().stream().filter(partition -> !open.contains(partition)).toList());
            }
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /** All readers share one consumer, so only the latest read can be continued. */
    PartitionReader reader(TopicPartition partition, BooleanSupplier cancelled) {
        return (start, end) -> start >= end ? () -> null : new Read(partition, start, end, cancelled);
    }

    /** One read of a range of offsets. It waits for the transactions in that range to end. */
    private final class Read implements Supplier<ConsumerRecord<byte[], byte[]>> {
        private final TopicPartition partition;
        private final long end;
        private final BooleanSupplier cancelled;
        private Iterator<ConsumerRecord<byte[], byte[]>> polled = Collections.emptyIterator();
        private long position;

        Read(TopicPartition partition, long start, long end, BooleanSupplier cancelled) {
            this.partition = partition;
            this.end = end;
            this.cancelled = cancelled;
            position = start;
            if (bulkConsumer == null) {
                bulkConsumer = newConsumer("none", 1 << 20);
            }
            bulkConsumer.assign(List.of(partition));
            bulkConsumer.seek(partition, start);
        }

        @Override
        public ConsumerRecord<byte[], byte[]> get() {
            while (!polled.hasNext() && position < end) {
                advance();
            }
            ConsumerRecord<byte[], byte[]> record = polled.hasNext() ? polled.next() : null;
            return record == null || record.offset() >= end ? null : record;
        }

        private void advance() {
            long before = position;
            long deadline = System.nanoTime() + Duration.ofMillis(TIMEOUT_MS).toNanos();
            while (position == before) {
                if (cancelled.getAsBoolean() || System.nanoTime() - deadline > 0) {
                    throw new MigrationException(MigrationException.UPSTREAM, label + " did not return offset " + position + " of " + partition
                            + " in time. Check that the partition is online and has no open transaction.");
                }
                polled = bulkConsumer.poll(POLL).iterator();
                position = bulkConsumer.position(partition);
            }
        }
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = newConsumer("earliest", 32 << 10);
        }
        return consumer;
    }

    /** A poll returns few records, because they are decompressed and can be far larger than a fetch. */
    private Consumer<byte[], byte[]> newConsumer(String offsetReset, int partitionBytes) {
        Map<String, Object> config = new HashMap<>(properties);
        config.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", offsetReset, "allow.auto.create.topics", false,
                "max.partition.fetch.bytes", partitionBytes, "fetch.max.bytes", 4 << 20, "fetch.max.wait.ms", 10, "max.poll.records", 50));
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        Stream.of(consumer, bulkConsumer).filter(Objects::nonNull).forEach(each -> each.close(CloseOptions.timeout(POLL)));
    }
}
