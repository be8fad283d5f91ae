package org.milena.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.records.MemoryTopic.CALLER;
import static org.milena.records.Records.record;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.SearchQuery.Start;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;
import org.milena.records.filter.Filter;
import org.milena.testing.Seeds;

@Timeout(120)
class SearchTest {

    private static final Instant EPOCH = Instant.EPOCH;

    @Test
    void findsTheNewestAndTheOldestOfAllPartitionsByTime() throws Exception {
        MemoryTopic topic = orders(3, 300);

        assertThat(offsets(search(topic, query(Start.NEWEST, 4, Filter.NONE)))).containsExactly("2:99", "1:99", "0:99", "2:98");
        assertThat(offsets(search(topic, query(Start.OLDEST, 4, Filter.NONE)))).containsExactly("0:0", "1:0", "2:0", "0:1");
        assertThat(topic.reads).as("no more than one page of each partition").hasSize(6);
    }

    @Test
    void findsTheNewestMatchesFarFromTheLogEnd() throws Exception {
        MemoryTopic topic = orders(2, 20_000);

        Search search = search(topic, query(Start.NEWEST, 3, new Filter("", "", "", "", "value.n % 5000 == 7")));

        assertThat(values(search)).containsExactly("{\"n\":15007}", "{\"n\":10007}", "{\"n\":5007}");
        assertThat(search.progress().records()).isBetween(14_993L, 17_500L);
    }

    @Test
    void findsTheNewestRecordAcrossALongGapInFewReads() throws Exception {
        MemoryTopic topic = orders(1, 5000);
        topic.add(0, record(100_000, "open", "transaction"));
        topic.unstableOffsets = 1;

        assertThat(offsets(search(topic, query(Start.NEWEST, 1, Filter.NONE)))).containsExactly("0:4999");
        assertThat(topic.reads).hasSizeLessThan(30);
    }

    /** For any page size, offset gaps and timestamps, the result must equal that of sorting all records and applying the limit. */
    @Test
    void returnsTheSameRecordsAsAFullSort() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            MemoryTopic topic = new MemoryTopic(1 + random.nextInt(random.nextBoolean() ? 4 : 30));
            topic.knowsMaxTimestamps = random.nextInt(4) > 0;
            topic.readAlone.add(random.nextInt(8));
            topic.pageSize = 1 + random.nextInt(40);
            List<Message> all = new ArrayList<>();
            for (int partition = 0; partition < topic.partitions.size(); partition++) {
                long offset = random.nextInt(3);
                for (int i = random.nextInt(200), time = 0; i > 0; i--, offset += 1 + random.nextInt(random.nextBoolean() ? 1 : 50)) {
                    time += 1 + random.nextInt(10);
                    Message message = new Message(partition,
                            record(offset, Instant.ofEpochMilli(time * 32L + partition), "k", "v" + random.nextInt(5)));
                    topic.add(partition, message.stored());
                    all.add(message);
                }
            }
            Start start = random.nextBoolean() ? Start.NEWEST : Start.OLDEST;
            Filter filter = random.nextBoolean() ? Filter.NONE : new Filter("", "v3", "", "", "");
            Instant until = random.nextBoolean() ? null : Instant.ofEpochMilli(random.nextInt(16_000));
            SearchQuery query = new SearchQuery("orders", Set.of(), start, 0, null, until, 1 + random.nextInt(60), filter, null);
            Comparator<Message> byTime = Comparator.comparing(message -> message.stored().timestamp());
            List<String> expected = all.stream().filter(message -> filter.isEmpty() || new String(message.stored().value()).equals("v3"))
                    .filter(message -> until == null || message.stored().timestamp().isBefore(until))
                    .sorted(start == Start.NEWEST ? byTime.reversed() : byTime).limit(query.limit()).map(SearchTest::partitionAndOffset).toList();

            assertThat(offsets(search(topic, query))).as("seed %d, round %d, %s", seed, round, query).isEqualTo(expected);
        }
    }

    @Test
    void beginsAtAnOffsetOrATime() throws Exception {
        MemoryTopic topic = orders(2, 20);

        assertThat(offsets(search(topic, new SearchQuery("orders", Set.of(1), Start.OFFSET, 7, null, null, 2, Filter.NONE, null))))
                .containsExactly("1:7", "1:8");
        assertThat(offsets(search(topic,
                new SearchQuery("orders", Set.of(), Start.TIME, 0, EPOCH.plusMillis(5), EPOCH.plusMillis(8), 9, Filter.NONE, null))))
                .containsExactly("1:2", "0:3", "1:3");
        assertThat(offsets(search(topic, new SearchQuery("orders", Set.of(0), Start.OFFSET, 99, null, null, 2, Filter.NONE, null)))).isEmpty();
    }

    @Test
    void continuesWhenRecordsAreDeletedDuringTheSearch() throws Exception {
        MemoryTopic topic = orders(1, 5000);
        topic.beforeRead = () -> {
            if (topic.reads.size() == 1) {
                topic.logStartOffsets.put(0, 3500L);
            }
        };
        Filter matchesNothing = new Filter("nowhere", "", "", "", "");

        assertThat(search(topic, query(Start.OLDEST, 9, matchesNothing)).progress()).satisfies(progress -> {
            assertThat(progress.state()).isEqualTo(Search.State.DONE);
            assertThat(progress.records()).isEqualTo(2500);
            assertThat(progress.scanned()).isEqualTo(progress.total());
        });
        topic.reads.clear();
        topic.logStartOffsets.clear();
        assertThat(search(topic, query(Start.NEWEST, 9, matchesNothing)).progress().state()).isEqualTo(Search.State.DONE);
    }

    @Test
    void anUnreadablePartitionIsReportedAndTheOthersAreSearched() throws Exception {
        MemoryTopic topic = orders(2, 20);
        topic.failures.put(1, new OperationException(5, "LEADER_NOT_AVAILABLE", true, "Partition orders-1 has no leader"));
        topic.unstableOffsets = 3;

        Search search = search(topic, query(Start.OLDEST, 100, Filter.NONE));

        assertThat(search.messages()).hasSize(7);
        assertThat(search.progress().problems()).containsExactly("Partition orders-1 has no leader");
        assertThat(search.progress().unstableOffsets()).isEqualTo(3);

        topic.failures.put(0, topic.failures.get(1));
        assertThat(search(topic, query(Start.OLDEST, 100, Filter.NONE)).state()).isEqualTo(Search.State.FAILED);
    }

    @Test
    void aTransientErrorIsRetriedAndNotReported() throws Exception {
        MemoryTopic topic = orders(1, 2000);
        OperationException timeout = new OperationException(7, "REQUEST_TIMED_OUT", true, "The disk is too slow now");
        int[] calls = new int[1];
        topic.beforeRead = () -> {
            if (++calls[0] % 3 != 0) {
                topic.failures.put(0, timeout);
            } else {
                topic.failures.clear();
            }
        };

        Search search = search(topic, query(Start.OLDEST, 1, new Filter("nowhere", "", "", "", "")));

        assertThat(search.state()).isEqualTo(Search.State.DONE);
        assertThat(search.progress().problems()).isEmpty();
        assertThat(search.progress().records()).isEqualTo(2000);
    }

    @Test
    void resultsStayWithinTheMemoryLimit() throws Exception {
        MemoryTopic topic = new MemoryTopic(1);
        String largeValue = "x".repeat(1 << 20);
        for (int i = 0; i < 20; i++) {
            topic.add(0, record(i, "k", largeValue));
        }

        Search search = search(topic, query(Start.NEWEST, 20, Filter.NONE));

        assertThat(offsets(search)).hasSizeBetween(5, 7).startsWith("0:19", "0:18");
        assertThat(search.progress().shortened()).isTrue();
        assertThat(search.heapBytes()).isLessThanOrEqualTo(SearchResults.MAX_BYTES);
    }

    @Test
    void aCancelledSearchKeepsItsResults() throws Exception {
        MemoryTopic topic = orders(1, 5000);
        Search search = newSearch(topic, query(Start.OLDEST, 5000, new Filter("k", "", "", "", "")));

        assertThat(search.runUntilYield(() -> false, busyNanos -> search.cancel(), System::nanoTime)).isFalse();

        assertThat(search.state()).isEqualTo(Search.State.CANCELLED);
        assertThat(search.messages()).hasSize(1000);
        assertThat(search.runUntilYield(() -> false, busyNanos -> { }, System::nanoTime)).as("a cancelled search does not resume").isFalse();
    }

    @Test
    void rejectsInvalidQueries() {
        assertThatThrownBy(() -> query(Start.NEWEST, 0, Filter.NONE)).hasMessage("The limit must be between 1 and 10000, not 0");
        assertThatThrownBy(() -> new SearchQuery("orders", Set.of(), Start.OFFSET, -1, null, null, 1, Filter.NONE, null))
                .hasMessageContaining("not -1");
        assertThatThrownBy(() -> new SearchQuery("orders", Set.of(), Start.TIME, 0, EPOCH, EPOCH, 1, Filter.NONE, null))
                .hasMessageContaining("later than the start time");
        assertThatThrownBy(() -> newSearch(orders(1, 1), query(Start.NEWEST, 1, new Filter("", "", "", "", "valu"))))
                .isInstanceOf(ExpressionException.class);
    }

    /** Creates a topic in which record n is in partition {@code n % partitions} and has a timestamp of n milliseconds after the epoch. */
    static MemoryTopic orders(int partitions, int count) {
        MemoryTopic topic = new MemoryTopic(partitions);
        for (int n = 0; n < count; n++) {
            topic.add(n % partitions, record(n / partitions, EPOCH.plusMillis(n), "k" + n, "{\"n\":" + n + "}"));
        }
        return topic;
    }

    static SearchQuery query(Start start, int limit, Filter filter) {
        return new SearchQuery("orders", Set.of(), start, 0, null, null, limit, filter, null);
    }

    private static Search newSearch(MemoryTopic topic, SearchQuery query) throws ExpressionException {
        return new Search("kim", query, new RecordSource(topic, topic.topics(), CALLER, "orders"), new ContentReader(null), EPOCH);
    }

    static Search search(MemoryTopic topic, SearchQuery query) throws Exception {
        Search search = newSearch(topic, query);
        assertThat(search.runUntilYield(() -> false, busyNanos -> { }, System::nanoTime)).isFalse();
        return search;
    }

    static List<String> offsets(Search search) {
        return search.messages().stream().map(SearchTest::partitionAndOffset).toList();
    }

    private static String partitionAndOffset(Message message) {
        return message.partition() + ":" + message.stored().offset();
    }

    private static List<String> values(Search search) {
        return search.messages().stream().map(message -> new String(message.stored().value())).toList();
    }
}
