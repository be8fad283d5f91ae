package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;
import static org.milena.broker.handler.share.ShareWire.RELEASE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.config.Proves;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.share.WaitingStatistics;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.testing.Wait;

/** Delayed delivery, order per key, backoff and selectors on a real log, request by request and with Kafka's share consumer. */
class QueueOptionsTest {

    private static final long NEXT_MONTH = System.currentTimeMillis() + Duration.ofDays(30).toMillis();

    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    /** @param headers as name, value, name, value */
    private static SimpleRecord record(String key, Object... headers) {
        return new SimpleRecord(System.currentTimeMillis(), key == null ? null : key.getBytes(UTF_8), new byte[10],
                IntStream.range(0, headers.length / 2).mapToObj(i -> new RecordHeader((String) headers[2 * i],
                        headers[2 * i + 1].toString().getBytes(UTF_8))).toArray(Header[]::new));
    }

    private static ShareFetchResponseData select(ShareWire member, String selector, int maxRecords) throws IOException {
        return member.fetch(maxRecords, request -> request.unknownTaggedFields()
                .add(new RawTaggedField(PrivateAcknowledgeTypes.SELECTOR_TAG, selector.getBytes(UTF_8))));
    }

    private static String take(ShareWire member, String selector, int maxRecords) throws IOException {
        return ShareWire.acquired(ShareWire.partition(select(member, selector, maxRecords)));
    }

    /** Fetches until it has so many records, because a read that takes long returns early. */
    private static List<Long> takeAll(ShareWire member, String selector, int count) throws IOException {
        List<Long> offsets = new ArrayList<>();
        while (offsets.size() < count) {
            var ranges = ShareWire.partition(select(member, selector, count - offsets.size())).acquiredRecords();
            assertThat(ranges).as("after %s", offsets).isNotEmpty();
            ranges.forEach(range -> IntStream.rangeClosed((int) range.firstOffset(), (int) range.lastOffset()).asLongStream().forEach(offsets::add));
        }
        return offsets;
    }

    /** Returns the keys in the order of their arrival, up to the wanted one. */
    private static List<String> keysUpTo(ShareQueue queue, String wanted) {
        List<String> keys = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(broker.properties("group.id", queue.name), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(queue.name));
            Wait.until("the key " + wanted, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                return keys.contains(wanted);
            });
        }
        return keys;
    }

    @Test
    @Proves(QueueOptions.PRIORITY)
    void kafkasShareConsumerGetsHigherPrioritiesFirst() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.PRIORITY, "true");
        queue.append(Compression.NONE, record("last", "JMSPriority", 0), record("plain"), record("malformed", "JMSPriority", "12"));
        queue.append(Compression.gzip().build(), record("second", "JMSPriority", 5), record("first", "JMSPriority", 9));

        assertThat(keysUpTo(queue, "last")).containsExactly("first", "second", "plain", "malformed", "last");
    }

    @Test
    @Proves(QueueOptions.PASS_DELAYED)
    void aKeyPassesARecordThatIsNotDueWhichThenWaitsForItsTurn() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.KEY_ORDER, "true", QueueOptions.DELAYED_DELIVERY, "true",
                QueueOptions.PASS_DELAYED, "true");
        queue.append(Compression.NONE, record("a", DeliveryTime.HEADER, NEXT_MONTH), record("a"), record("a"));
        try (ShareWire member = queue.member()) {
            assertThat(member.take(10)).isEqualTo("1-1x1");
            broker.broker().operations().shareGroups().deliverNow(new Caller("anna", Caller.Origin.CONSOLE, null), queue.name,
                    new PartitionName(queue.name, 0), 0).toCompletableFuture().get();
            member.acknowledge(1, 1, ACCEPT);
            assertThat(member.take(10)).isEqualTo("2-2x1");
            member.acknowledge(2, 2, ACCEPT);
            assertThat(member.take(10)).isEqualTo("0-0x1");
        }
    }

    @Test
    void aBusyKeyDoesNotHideAnotherFromASingleConsumer() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.KEY_ORDER, "true");
        for (int batch = 0; batch < 20; batch++) {
            queue.append(Compression.NONE, IntStream.range(0, 1_000).mapToObj(index -> record("busy")).toArray(SimpleRecord[]::new));
        }
        queue.append(Compression.NONE, record("other"));

        assertThat(keysUpTo(queue, "other")).hasSizeLessThan(10);
    }

    @Test
    void kafkasShareConsumerGetsNoRecordBeforeItsTime() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.DELAYED_DELIVERY, "true");
        long soon = System.currentTimeMillis() + 1_000;
        queue.append(Compression.NONE, record("later", DeliveryTime.HEADER, NEXT_MONTH), record("soon", DeliveryTime.HEADER, soon),
                record("never", DeliveryTime.HEADER, "tomorrow"), record("past", DeliveryTime.HEADER, "2020-01-01T00:00:00Z"), record("plain"));
        List<String> keys = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(broker.properties("group.id", queue.name), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(queue.name));
            Wait.until("three records have arrived", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    assertThat(record.key().equals("soon") && System.currentTimeMillis() < soon).as("early").isFalse();
                    keys.add(record.key());
                });
                return keys.size() >= 3;
            });
        }
        assertThat(keys).containsExactlyInAnyOrder("soon", "past", "plain");
        assertThat(queue.statistics().waiting()).extracting(WaitingStatistics::forTime, WaitingStatistics::withoutValidTime,
                WaitingStatistics::nextDueMs).containsExactly(2, 1, NEXT_MONTH);
        assertThat(queue.startOffset()).isZero();
    }

    @Test
    void aResetDiscardsAStateThatHasPages() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.DELAYED_DELIVERY, "true");
        queue.append(Compression.NONE, IntStream.range(0, 600).mapToObj(i -> record(null, DeliveryTime.HEADER, i % 2 == 0 ? NEXT_MONTH : 0))
                .toArray(SimpleRecord[]::new));
        for (int round = 0; round < 2; round++) {
            try (ShareWire member = queue.member()) {
                List<Long> offsets = takeAll(member, "", 300);
                assertThat(offsets).allMatch(offset -> offset % 2 == 1).doesNotHaveDuplicates();
                for (long offset : offsets) {
                    assertThat(member.acknowledge(offset, offset, ACCEPT)).isEqualTo(Errors.NONE);
                }
            }
            assertThat(admin.listShareGroupOffsets(Map.of(queue.name, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(queue.name).get()
                    .get(queue.partition).lag()).hasValue(300L);
            queue.resetTo(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aKeyWaitsForItsPredecessorThroughARetry(String codec) throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, QueueOptions.KEY_ORDER, "true");
        String longKey = "k".repeat(5_000);
        queue.append(Compression.of(codec).build(), record(longKey + "a"), record(longKey + "a"), record(longKey + "b"), record(null), record(null),
                record(""), record(""), record(longKey + "a"));
        try (ShareWire a = queue.member(); ShareWire b = queue.member()) {
            assertThat(a.take(10)).isEqualTo("0-0x1 2-5x1");
            a.acknowledge(0, 0, RELEASE);
            assertThat(b.take(10)).isEqualTo("0-0x2");
            b.acknowledge(0, 0, ACCEPT);
            assertThat(a.take(10)).isEqualTo("1-1x1");
            assertThat(queue.statistics().waiting().forKey()).isEqualTo(2);
        }
    }

    @Test
    void aSelectorLeavesTheOtherRecordsAndSeesReleasedOnes() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, "share.partition.max.record.locks", "100");
        queue.append(Compression.NONE, IntStream.range(0, 1_000).mapToObj(i -> record(null, "n", i)).toArray(SimpleRecord[]::new));
        try (ShareWire any = queue.member(); ShareWire picky = queue.member()) {
            assertThat(any.take(10)).isEqualTo("0-9x1");
            assertThat(takeAll(picky, "n = 5 OR n > 997", 2)).containsExactly(998L, 999L);
            any.acknowledge(0, 9, RELEASE);
            assertThat(take(picky, "n = 5 OR n > 997", 10)).isEqualTo("5-5x2");
            assertThat(any.take(12)).isEqualTo("0-4x2 6-9x2 10-12x1");
            assertThat(select(picky, "n >", 1).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        }
    }

    @Test
    void aSelectorSeesTheTypesAndFieldsOfMessages() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        String longKey = "k".repeat(3_000) + "end";
        queue.append(Compression.gzip().build(), record(null, "JMS_MilenaBody", "bytes", "n", 2), record(null, "n", 2),
                record(null, "n", 2, "JMS_MilenaTypes", "n=int"), record(longKey), record(longKey + "s"), record(null),
                new SimpleRecord(1_234L, new byte[1]));
        String topicId = admin.describeTopics(List.of(queue.name)).allTopicNames().get().get(queue.name).topicId().toString();
        try (ShareWire picky = queue.member()) {
            assertThat(takeAll(picky, "n > 1 AND JMSPriority = 4", 2)).containsExactly(1L, 2L);
            assertThat(take(picky, "JMSXGroupID = '" + longKey + "'", 10)).isEqualTo("3-3x1");
            assertThat(take(picky, "JMSMessageID = 'ID:" + topicId + "-0-5'", 10)).isEqualTo("5-5x1");
            assertThat(take(picky, "JMSTimestamp = 1234", 10)).isEqualTo("6-6x1");
        }
    }

    @Test
    void aRecordThatASelectorCannotDecideIsCountedAndLeft() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(Compression.gzip().build(), record(null, "text", "a".repeat(5 << 20)), record(null, "text", "ab"));
        try (ShareWire picky = queue.member(); ShareWire any = queue.member()) {
            assertThat(take(picky, "text LIKE 'a%'", 10)).isEqualTo("1-1x1");
            assertThat(queue.statistics().waiting().selectorFailures()).isEqualTo(1);
            assertThat(any.take(10)).isEqualTo("0-0x1");
        }
    }

    @Test
    void aBackoffTakesNoLockAndOutlivesItsMemberAndAReload() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, "share.partition.max.record.locks", "100");
        queue.append(300, 1);
        try (ShareWire a = queue.member()) {
            assertThat(a.take(500)).isEqualTo("0-99x1");
            AcknowledgementBatch release = new AcknowledgementBatch().setLastOffset(99).setAcknowledgeTypes(List.of((byte) RELEASE));
            release.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.BACKOFF_TAG, new byte[1]));
            assertThat(a.acknowledge(release)).isEqualTo(Errors.INVALID_REQUEST);
            release.unknownTaggedFields().set(0, new RawTaggedField(PrivateAcknowledgeTypes.BACKOFF_TAG,
                    ByteBuffer.allocate(Integer.BYTES).putInt(Integer.MAX_VALUE).array()));
            assertThat(a.acknowledge(release)).isEqualTo(Errors.NONE);
            assertThat(a.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
            assertThat(a.take(500)).isEqualTo("100-199x1");
            a.acknowledge(100, 199, ACCEPT);
        }
        queue.configure(QueueOptions.DELAYED_DELIVERY, "true");
        try (ShareWire b = queue.member()) {
            assertThat(takeAll(b, "", 100)).startsWith(200L).endsWith(299L);
            assertThat(queue.statistics()).satisfies(now -> assertThat(List.of(now.accepted(), (long) now.awaitingRedelivery()))
                    .as("the counters of the new share-partition").containsExactly(0L, 100L));
        }
    }
}
