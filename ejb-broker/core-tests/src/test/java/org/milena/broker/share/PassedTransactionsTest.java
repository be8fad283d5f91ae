package org.milena.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.Broker;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.ManualTime;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.selector.Selector;
import org.milena.testing.Wait;

/** A group that passes open transactions, on a real log, with a clock, a coordinator and markers that the test controls. */
class PassedTransactionsTest {

    private static final long PAST_GRACE_MS = 2 * MarkerGrace.GRACE_MS;

    private static EmbeddedBroker embedded;
    private static Admin admin;
    private static int topics;

    private final ManualTime time = new ManualTime();
    private final ManualStateStore store = new ManualStateStore();
    private final Map<Long, Integer> sequences = new HashMap<>();
    private final String name = "t" + ++topics;
    private Partition partition;
    private SharePartitions partitions;
    private SharePartition share;
    private Selector selector;

    @BeforeAll
    static void startBroker(@TempDir Path dir) {
        embedded = EmbeddedBroker.start(dir);
        admin = Admin.create(embedded.properties());
    }

    @AfterAll
    static void stopBroker() {
        admin.close();
        embedded.close();
    }

    @BeforeEach
    void createQueue() throws Exception {
        embedded.broker().topics().autoCreate(List.of(name)).join();
        partition = Wait.forValue("the partition is led", () -> embedded.broker().replicas().led(name, 0), led -> led != null);
        configure(ShareKeys.ISOLATION_LEVEL, "read_committed");
        configure(QueueOptions.PASS_OPEN_TRANSACTIONS, "true");
    }

    @AfterEach
    void unload() {
        if (partitions != null) {
            partitions.close();
        }
    }

    private void configure(String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
        Wait.until("the broker has the config",
                () -> value.equals(embedded.broker().metadata().image().groupConfigs().getOrDefault(name, Map.of()).get(key)));
    }

    /** Loads the stored state as a new leader does. */
    private void load() {
        unload();
        Broker broker = embedded.broker();
        partitions = new SharePartitions(new ShareEnvironment(store, null, null, broker.config(), broker.metadata()::image,
                () -> CompletableFuture.completedFuture(null), time, time, new TestGate()));
        share = partitions.open(name, partition);
    }

    private static SimpleRecord record(String key, Header... headers) {
        return new SimpleRecord(0, key == null ? null : key.getBytes(UTF_8), new byte[1], headers);
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(UTF_8));
    }

    private void plain(SimpleRecord... records) {
        partition.append(MemoryRecords.withRecords(Compression.NONE, records).buffer(), AppendOrigin.CLIENT, 1, error -> { });
        awaitHighWatermark();
    }

    /** The producer's epoch never changes, as in transaction version 1. */
    private void transactional(long producerId, SimpleRecord... records) {
        int sequence = sequences.merge(producerId, records.length, Integer::sum) - records.length;
        partition.append(MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, sequence, records).buffer(),
                AppendOrigin.CLIENT, 1, partition.log().expectTransaction(producerId, (short) 0, sequence, false), error -> { });
        awaitHighWatermark();
    }

    private void end(long producerId, boolean commit) {
        partition.endTransaction(new TransactionEnd(producerId, (short) 0, 0, commit, (short) 1), false, error -> { });
        awaitHighWatermark();
    }

    private void awaitHighWatermark() {
        Wait.until("the log is committed", () -> partition.highWatermark() == partition.log().logEndOffset());
    }

    /** Accepts all records that are delivered without further time passing, and returns their offsets in the order of delivery. */
    private List<Long> drain() {
        List<Long> offsets = new ArrayList<>();
        Runnable fetch = () -> { };
        for (store.completeWrites(); share.hasRecordsOrWait(new Fetcher("a", selector, null), fetch); store.completeWrites()) {
            Acquisition acquisition = new Acquisition(new Fetcher("a", selector, null), 1_000, true);
            AcquiredBatches batches = share.read(acquisition, 1 << 20, true);
            if (batches != null) {
                batches.release();
            }
            acquisition.ranges().forEach(range -> {
                assertThat(range.deliveryCount()).isEqualTo((short) 1);
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).forEach(offsets::add);
                share.acknowledge("a", List.of(new Acknowledgement(range.firstOffset(), range.lastOffset(), Acknowledgement.Type.ACCEPT)));
            });
        }
        share.stopWaiting(fetch);
        return offsets;
    }

    /** Returns what is delivered once the grace of all records is over. */
    private List<Long> drainAfterGrace() {
        List<Long> offsets = drain();
        time.advance(PAST_GRACE_MS);
        offsets.addAll(drain());
        return offsets;
    }

    private List<String> listed() {
        CompletableFuture<QueueBrowser.Page> page = new QueueBrowser(share).list(0, 100);
        store.completeWrites();
        return page.join().records().stream().map(each -> each.offset() + " " + each.state()).toList();
    }

    @Test
    void aSendersNextRecordsDoNotOvertakeItsTransactionWhileTheMarkerIsUnderWay() {
        load();
        transactional(1, record(null));
        assertThat(drainAfterGrace()).isEmpty();
        transactional(2, record(null));
        end(2, true);
        plain(record(null));
        assertThat(drain()).isEmpty();
        time.advance(MarkerGrace.GRACE_MS - 1);
        assertThat(drain()).isEmpty();
        end(1, true);
        assertThat(drain()).containsExactly(0L, 1L, 3L);
        assertThat(store.stored.startOffset()).isEqualTo(5);
    }

    @Test
    void theEndOfTheGraceAndTheMarkerEachWakeAWaitingFetch() {
        transactional(1, record(null));
        plain(record(null));
        load();
        AtomicBoolean woken = new AtomicBoolean();
        assertThat(share.hasRecordsOrWait(new Fetcher("a", null, null), () -> woken.set(true))).isFalse();
        time.advance(MarkerGrace.GRACE_MS + 50);
        assertThat(woken.getAndSet(false)).isTrue();
        assertThat(drain()).containsExactly(1L);

        assertThat(share.hasRecordsOrWait(new Fetcher("a", null, null), () -> woken.set(true))).isFalse();
        end(1, true);
        Wait.until("the marker wakes the fetch", woken::get);
        assertThat(drain()).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void transactionsOfOneProducerHaveTheirOwnOutcomesAlsoAtANewLeader(boolean reload) {
        load();
        transactional(1, record(null));
        transactional(2, record(null));
        plain(record(null));
        assertThat(drainAfterGrace()).containsExactly(2L);
        end(1, true);
        transactional(1, record(null));
        end(1, false);
        end(2, false);
        transactional(2, record(null));
        end(2, true);
        transactional(1, record(null));
        plain(record(null));
        if (reload) {
            load();
        }
        assertThat(drainAfterGrace()).containsExactly(0L, 7L, 10L);
        assertThat(store.stored.startOffset()).isEqualTo(9);
        end(1, true);
        assertThat(drain()).containsExactly(9L);
        assertThat(store.stored.startOffset()).isEqualTo(12);
    }

    @Test
    void aMarkerAboveTheHighWatermarkDecidesNothing() {
        transactional(1, record(null));
        transactional(2, record(null));
        partition.log().boundBy(() -> 2);
        end(1, true);
        end(2, false);
        assertThat(partition.log().undecidedTransactions(2)).isEqualTo(Map.of(1L, 0L, 2L, 1L));
        assertThat(partition.log().undecidedTransactions(3)).isEqualTo(Map.of(2L, 1L));
        assertThat(partition.log().undecidedTransactions(4)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndecidedRecordHoldsUpOnlyItsKeyAndIsNotListed(boolean commit) throws Exception {
        configure(QueueOptions.KEY_ORDER, "true");
        load();
        transactional(1, record("a"), record("a"));
        plain(record("a"), record("b"));
        assertThat(listed()).containsExactly("2 WAITING_FOR_KEY", "3 AVAILABLE");
        assertThat(drainAfterGrace()).containsExactly(3L);
        assertThat(listed()).containsExactly("2 WAITING_FOR_KEY");
        load();
        assertThat(drainAfterGrace()).isEmpty();
        assertThat(store.stored.startOffset()).isZero();
        end(1, commit);
        assertThat(listed()).hasSize(commit ? 3 : 1);
        assertThat(drain()).isEqualTo(commit ? List.of(0L, 1L, 2L) : List.of(2L));
    }

    @Test
    void aCommittedRecordStillWaitsForItsTimeAndItsSelectorAndAnAbortedOneDoesNot() throws Exception {
        configure(QueueOptions.DELAYED_DELIVERY, "true");
        selector = Selector.parse("colour = 'red'");
        load();
        Header red = header("colour", "red");
        transactional(1, record(null, red, header(DeliveryTime.HEADER, "2200-01-01T00:00:00Z")));
        transactional(2, record(null, red), record(null), record(null, red, header(DeliveryTime.HEADER, "2200-01-01T00:00:00Z")));
        plain(record(null, red));
        assertThat(drainAfterGrace()).containsExactly(4L);
        assertThat(share.statistics().orElseThrow().waiting().forTime()).isZero();
        end(1, false);
        end(2, true);
        assertThat(drain()).containsExactly(1L);
        assertThat(store.stored.startOffset()).isEqualTo(2);
        assertThat(listed()).containsExactly("2 AVAILABLE", "3 DELAYED");
    }

    @Test
    void aTransactionBeyondTheLimitsStopsTheQueueOnlyUntilItEnds() throws Exception {
        configure(QueueOptions.MAX_WAITING_RECORDS, "10");
        load();
        SimpleRecord[] many = new SimpleRecord[5_000];
        Arrays.fill(many, record(null));
        transactional(1, many);
        plain(record(null));
        assertThat(drainAfterGrace()).isEmpty();
        end(1, true);
        assertThat(drain()).isEqualTo(LongStream.rangeClosed(0, 5_000).boxed().toList());
    }

    @Test
    void switchingTheOptionOffKeepsThePassedRecords() throws Exception {
        load();
        transactional(1, record(null));
        transactional(2, record(null));
        plain(record(null));
        assertThat(drainAfterGrace()).containsExactly(2L);
        configure(QueueOptions.PASS_OPEN_TRANSACTIONS, "false");
        time.advance(PAST_GRACE_MS);
        assertThat(share.isClosed()).isTrue();
        load();
        plain(record(null));
        assertThat(drainAfterGrace()).isEmpty();
        end(1, false);
        end(2, true);
        assertThat(drain()).containsExactly(1L, 3L);
    }
}
