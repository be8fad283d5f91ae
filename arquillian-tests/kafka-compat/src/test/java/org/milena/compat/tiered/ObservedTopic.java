package org.milena.compat.tiered;

import static org.milena.compat.tiered.Clients.await;
import static org.milena.compat.tiered.Clients.get;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A topic with one partition, and what clients can observe of it. Segments hold three batches, which are 15 offsets, and never roll by time. */
final class ObservedTopic {

    /** The timestamp of the first record, in September 2020. */
    static final long START = 1_600_000_000_000L;
    /** Uploads every closed segment and then deletes it locally. */
    static final String TIERED = "remote.storage.enable=true local.retention.bytes=1";

    private static final String SEGMENTS = "segment.bytes=1048576 segment.ms=4000000000000 retention.ms=-1 ";
    private static final Duration POLL = Duration.ofMillis(50);
    /** ListOffsets' special timestamps -1 to -6. */
    private static final List<OffsetSpec> SPECIAL = List.of(OffsetSpec.latest(), OffsetSpec.earliest(), OffsetSpec.maxTimestamp(),
            OffsetSpec.earliestLocal(), OffsetSpec.latestTiered(), OffsetSpec.earliestPendingUpload());

    final String name;
    private final Clients clients;
    private final Transcript transcript;
    private final TopicPartition partition;

    ObservedTopic(Clients clients, Transcript transcript, String name) {
        this.clients = clients;
        this.transcript = transcript;
        this.name = name;
        partition = new TopicPartition(name, 0);
    }

    ObservedTopic create(String configs) throws Exception {
        clients.create(name, SEGMENTS + configs);
        awaitOffset("end", OffsetSpec.latest(), 0);
        return this;
    }

    void alter(String configs) throws Exception {
        clients.alter(Clients.topic(name), configs);
    }

    /** Appends batches whose timestamps are {@link #START} plus 1000 for each earlier batch. */
    ObservedTopic append(int batches, String... producerConfigs) throws Exception {
        long end = offset(OffsetSpec.latest());
        try (BatchWriter writer = new BatchWriter(clients, name, producerConfigs)) {
            for (int i = 0; i < batches; i++) {
                end = writer.write(START + end / BatchWriter.RECORDS * 1000);
            }
        }
        return this;
    }

    long offset(OffsetSpec spec) throws Exception {
        return list(spec, IsolationLevel.READ_UNCOMMITTED).offset();
    }

    private ListOffsetsResultInfo list(OffsetSpec spec, IsolationLevel isolation) throws Exception {
        return get(clients.admin.listOffsets(Map.of(partition, spec), new ListOffsetsOptions(isolation)).partitionResult(partition));
    }

    void awaitOffset(String what, OffsetSpec spec, long expected) {
        await("the " + what + " of " + name + " at " + expected, () -> offset(spec), offset -> offset == expected);
    }

    /** Waits until exactly the offsets below this one are uploaded, and deleted locally. */
    ObservedTopic awaitRemoteBelow(long offset) {
        awaitOffset("last tiered offset", OffsetSpec.latestTiered(), offset - 1);
        awaitOffset("local start", OffsetSpec.earliestLocal(), offset);
        return this;
    }

    void awaitStableOffset(long expected) {
        await("the last stable offset of " + name + " at " + expected, () -> list(OffsetSpec.latest(), IsolationLevel.READ_COMMITTED).offset(),
                offset -> offset == expected);
    }

    /** Records ListOffsets for -1 to -6, or only for the given ones of them. */
    void offsets(String state, int... timestamps) throws Exception {
        for (int timestamp : timestamps.length == 0 ? new int[] {-1, -2, -3, -4, -5, -6} : timestamps) {
            lookUp(state + ", ListOffsets " + timestamp, SPECIAL.get(-timestamp - 1));
        }
    }

    /** Records the look-ups of these times after {@link #START}. */
    void times(String state, long... times) throws Exception {
        for (long time : times) {
            lookUp(state + ", time " + time, OffsetSpec.forTimestamp(START + time));
        }
    }

    private void lookUp(String label, OffsetSpec spec) throws Exception {
        transcript.answer(name + ", " + label, () -> {
            ListOffsetsResultInfo info = list(spec, IsolationLevel.READ_UNCOMMITTED);
            return "offset " + info.offset() + ", time " + (info.timestamp() < 0 ? "none" : info.timestamp() - START) + ", epoch "
                    + epoch(info.leaderEpoch());
        });
    }

    /** How far a restart raises the leader epoch is not specified. */
    private static String epoch(Optional<Integer> epoch) {
        return epoch.map(value -> value > 0 ? "raised" : value.toString()).orElse("none");
    }

    /** Records what a consumer reads from each of these offsets to the end. */
    void read(String state, IsolationLevel isolation, long... offsets) throws Exception {
        long end = list(OffsetSpec.latest(), isolation).offset();
        var properties = clients.properties("isolation.level", isolation.toString(), "auto.offset.reset", "none", "fetch.max.wait.ms", "10");
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            for (long offset : offsets) {
                consumer.seek(partition, offset);
                transcript.answer(name + ", " + state + ", " + isolation + " from " + offset, () -> readTo(consumer, end));
            }
        }
    }

    void read(String state, long... offsets) throws Exception {
        read(state, IsolationLevel.READ_UNCOMMITTED, offsets);
    }

    private String readTo(KafkaConsumer<String, byte[]> consumer, long end) {
        List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
        return await("offset " + end + " of " + name, () -> {
            try {
                consumer.poll(POLL).forEach(records::add);
            } catch (OffsetOutOfRangeException e) {
                return "OFFSET_OUT_OF_RANGE";
            }
            return consumer.position(partition) == end ? summary(records, record -> epoch(record.leaderEpoch())) : null;
        }, summary -> true);
    }

    /** Records what a new share group receives from the earliest offset, up to the last one. */
    void share(String state, IsolationLevel isolation, long lastOffset) throws Exception {
        String group = name + "-" + isolation;
        clients.alter(new ConfigResource(ConfigResource.Type.GROUP, group), "share.auto.offset.reset=earliest share.isolation.level=" + isolation);
        List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(clients.properties("group.id", group), new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(name));
            await("offset " + lastOffset + " in share group " + group, () -> {
                consumer.poll(POLL).forEach(records::add);
                return records.isEmpty() ? -1 : records.get(records.size() - 1).offset();
            }, offset -> offset >= lastOffset);
        }
        transcript.answer(name + ", " + state + ", share group with " + isolation,
                () -> summary(records, record -> record.deliveryCount().toString()));
    }

    /** The ranges of offsets, and a checksum of everything else. */
    private static String summary(List<ConsumerRecord<String, byte[]>> records, Function<ConsumerRecord<String, byte[]>, String> detail) {
        CRC32 checksum = new CRC32();
        List<String> ranges = new ArrayList<>();
        long first = -1;
        long previous = -2;
        for (ConsumerRecord<String, byte[]> record : records) {
            checksum.update(record.value());
            checksum.update(record.headers().lastHeader("index").value());
            checksum.update((record.key() + record.timestamp() + record.timestampType() + detail.apply(record)).getBytes(StandardCharsets.UTF_8));
            if (record.offset() == previous + 1) {
                ranges.remove(ranges.size() - 1);
            } else {
                first = record.offset();
            }
            previous = record.offset();
            ranges.add(first + "-" + previous);
        }
        return "offsets " + ranges + ", checksum " + Long.toHexString(checksum.getValue());
    }

    void deleteRecords(long offset) throws Exception {
        transcript.answer(name + ", DeleteRecords before " + offset, () -> get(clients.admin
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).lowWatermarks().get(partition)).lowWatermark());
    }

    /** Waits until the broker's disk holds this number of batches, and records their size. */
    void size(String state, int batches) throws Exception {
        long size = await(batches + " local batches of " + name, () -> get(clients.admin.describeLogDirs(List.of(1)).allDescriptions()).get(1)
                .values().iterator().next().replicaInfos().get(partition).size(),
                bytes -> bytes / (BatchWriter.RECORDS * BatchWriter.VALUE_BYTES) == batches);
        transcript.answer(name + ", " + state + ", DescribeLogDirs", () -> size);
    }

    void delete() throws Exception {
        get(clients.admin.deleteTopics(List.of(name)).all());
        await("the deletion of " + name, () -> get(clients.admin.listTopics().names()), names -> !names.contains(name));
    }
}
