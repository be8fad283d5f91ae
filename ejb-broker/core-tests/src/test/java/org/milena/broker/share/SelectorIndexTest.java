package org.milena.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.ShareState;
import org.milena.protocol.selector.Selector;

/** The work for selectors with an equality, counted in records read and fetches asked; without a log or a coordinator. */
class SelectorIndexTest {

    private static final int MEMBERS = 2_000;

    private final InFlightRecords records = new InFlightRecords(new ShareState(1, 0, 0, List.of(), List.of()),
            new ShareGroupConfig(null, false, true, 1_000, 5, 4_000, null, new QueueOptions(true, false, false, false, 0, 0, 2_000_000, false, null)),
            () -> 0);
    private final RecordDispatcher dispatcher = records.dispatcher();
    /** The header of each record. */
    private final List<String> log = new ArrayList<>();
    private final WaitingFetches fetches = new WaitingFetches();
    private int reads;
    private int questions;

    SelectorIndexTest() {
        records.unfinished().lookAhead.configure(2_000_000);
    }

    private static Fetcher member(int id) {
        return new Fetcher("member-" + id, Selector.parse("id = 'r" + id + "'"), null);
    }

    private boolean hasWork(Fetcher fetcher) {
        questions++;
        return dispatcher.nextOffset(fetcher, 0) < log.size();
    }

    /** Returns the offsets that the member gets. Each record is a batch. */
    private List<Long> fetch(Fetcher fetcher) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (long offset = dispatcher.nextOffset(fetcher, 0); offset < log.size(); offset = dispatcher.nextOffset(fetcher, 0)) {
            Acquisition acquisition = new Acquisition(fetcher, 1, true);
            if (dispatcher.firstToInspect(acquisition, offset, 0) == offset) {
                dispatcher.admit(acquisition, read(offset, fetcher), 0);
            }
            dispatcher.acquire(acquisition, offset, offset, null, 0);
            acquisition.ranges().forEach(range -> offsets.add(range.firstOffset()));
        }
        return offsets;
    }

    private InspectedRecords read(long offset, Fetcher fetcher) throws IOException {
        reads++;
        Header[] headers = {new RecordHeader("id", log.get((int) offset).getBytes(UTF_8))};
        SimpleRecord record = new SimpleRecord(0, null, new byte[0], headers);
        try (BatchRecords batch = new BatchRecords(MemoryRecords.withRecords(offset, Compression.NONE, record).buffer())) {
            return InspectedRecords.read(batch, Uuid.ZERO_UUID, 0, offset, offset, new InspectedRecords.Criteria(fetcher.selector(),
                    SubscriptionFilter.NONE, records.unfinished().waiting.cursors.indexedNames()), () -> false);
        }
    }

    @Test
    void aRecordIsReadTwiceAndWakesFewFetchesHoweverManyWait() throws IOException {
        List<Fetcher> woken = new ArrayList<>();
        for (int id = 0; id < MEMBERS; id++) {
            Fetcher fetcher = member(id);
            assertThat(hasWork(fetcher)).isFalse();
            fetches.add(() -> woken.add(fetcher), fetcher);
        }
        questions = 0;
        for (int id = MEMBERS - 1; id >= 0; id--) {
            log.add("r" + id);
            List<String> receivers = new ArrayList<>();
            for (Runnable wake = fetches.takeFirst(dispatcher, this::hasWork); wake != null; wake = fetches.takeFirst(dispatcher, this::hasWork)) {
                wake.run();
                Fetcher fetcher = woken.remove(0);
                fetch(fetcher).forEach(offset -> receivers.add(fetcher.member()));
                fetches.add(wake, fetcher);
            }
            assertThat(receivers).containsExactly("member-" + id);
        }
        assertThat(reads).isLessThanOrEqualTo(2 * MEMBERS);
        assertThat(questions).isLessThanOrEqualTo(5 * MEMBERS);
    }

    @Test
    void aNewMemberReadsOnlyItsOwnRecordsOfABacklog() throws IOException {
        LongStream.range(0, 2 * MEMBERS).forEach(offset -> log.add("r" + offset % MEMBERS));
        assertThat(fetch(member(0))).containsExactly(0L, (long) MEMBERS);
        reads = 0;
        assertThat(fetch(member(7))).containsExactly(7L, MEMBERS + 7L);
        assertThat(reads).isEqualTo(2);

        records.releaseAll("member-7");
        assertThat(fetch(member(7))).containsExactly(7L, MEMBERS + 7L);
    }

    @Test
    void aLongBacklogEndsTheIndexAndHidesNoRecord() throws IOException {
        assertThat(fetch(member(7))).isEmpty();
        log.add("r7");
        LongStream.range(0, 100_001).forEach(offset -> log.add("unwanted"));
        log.add("r8");
        assertThat(fetch(member(8))).containsExactly(100_002L);
        assertThat(records.unfinished().waiting.cursors.indexedNames()).isEmpty();
        assertThat(fetch(member(7))).containsExactly(0L);
    }
}
