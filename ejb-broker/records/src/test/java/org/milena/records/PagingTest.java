package org.milena.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.records.Records.record;
import static org.milena.records.SearchTest.offsets;
import static org.milena.records.SearchTest.orders;
import static org.milena.records.SearchTest.query;
import static org.milena.records.SearchTest.search;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.SearchQuery.Start;
import org.milena.records.filter.Filter;
import org.milena.testing.Seeds;

/** Adjacent pages of a search neither overlap nor leave a hole. */
class PagingTest {

    /** Gaps stand for compacted records, aborted transactions and markers. Timestamps repeat, and in half of the rounds are out of order. */
    @Test
    void pagingInEitherDirectionVisitsEveryMatchOnce() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < (Seeds.isLongRun() ? 200 : 20); round++) {
            boolean ordered = random.nextBoolean();
            MemoryTopic topic = randomTopic(random, ordered);
            Filter filter = random.nextBoolean() ? Filter.NONE : new Filter("", "v1", "", "", "");
            boolean newestFirst = random.nextBoolean();
            SearchQuery query = query(newestFirst ? Start.NEWEST : Start.OLDEST, 1 + random.nextInt(25), filter);
            List<String> expected = matches(topic, filter);
            String description = "seed " + seed + ", round " + round;

            List<Search> there = walk(topic, query, newestFirst);
            List<Search> back = walk(topic, there.get(there.size() - 1).query(), !newestFirst);

            assertThat(ids(there)).as(description).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(ids(back)).as(description).containsExactlyInAnyOrderElementsOf(expected);
            if (ordered) {
                if (newestFirst) {
                    Collections.reverse(expected);
                }
                Collections.reverse(back);
                assertThat(ids(there)).as(description).isEqualTo(expected).isEqualTo(ids(back));
            }
        }
    }

    @Test
    void pagesStayInPlaceWhileRecordsArriveAndAreDeleted() throws Exception {
        MemoryTopic topic = orders(2, 8);
        Search first = search(topic, query(Start.NEWEST, 3, Filter.NONE));
        topic.add(0, record(4, "new", "v"));
        topic.partitions.get(1).remove(1L);
        topic.logStartOffsets.put(0, 1L);

        Search second = search(topic, first.query().withPage(first.older().orElseThrow()));

        assertThat(first.newer()).isEmpty();
        assertThat(offsets(second)).containsExactly("0:2", "0:1", "1:0");
        assertThat(second.older()).isEmpty();
        assertThat(ids(walk(topic, second.query().withPage(second.newer().orElseThrow()), false))).containsExactly("1:3", "0:3", "1:2", "0:4");
    }

    @Test
    void aSearchFromAnOffsetPagesBackBeyondIt() throws Exception {
        MemoryTopic topic = orders(1, 20);
        Search first = search(topic, new SearchQuery("orders", Set.of(0), Start.OFFSET, 7, null, null, 2, Filter.NONE, null));

        assertThat(offsets(search(topic, first.query().withPage(first.older().orElseThrow())))).containsExactly("0:5", "0:6");
    }

    @Test
    void pagesEndedByTheMemoryLimitLeaveNoHole() throws Exception {
        MemoryTopic topic = new MemoryTopic(2);
        byte[] large = new byte[1 << 20];
        for (int i = 0; i < 40; i++) {
            topic.add(i % 2, record(i / 2, Instant.ofEpochMilli(i), null, i % 3 == 0 ? new byte[1] : large));
        }

        assertThat(ids(walk(topic, query(Start.NEWEST, 50, Filter.NONE), true))).containsExactlyInAnyOrderElementsOf(matches(topic, Filter.NONE));
    }

    @Test
    void aPartitionThatFailsWithinAWindowIsLeftToTheNextPage() throws Exception {
        MemoryTopic topic = orders(2, 20);
        topic.pageSize = 2;
        topic.beforeRead = () -> {
            if (topic.reads.size() == 2) {
                topic.failures.put(0, new OperationException(56, "KAFKA_STORAGE_ERROR", false, "offline"));
            }
        };
        Search first = search(topic, query(Start.NEWEST, 5, Filter.NONE));
        topic.beforeRead = topic.failures::clear;
        topic.failures.clear();

        List<Search> pages = walk(topic, first.query().withPage(first.older().orElseThrow()), true);
        pages.add(first);

        assertThat(first.progress().problems()).containsExactly("offline");
        assertThat(ids(pages)).containsExactlyInAnyOrderElementsOf(matches(topic, Filter.NONE));
    }

    private static MemoryTopic randomTopic(Random random, boolean ordered) {
        MemoryTopic topic = new MemoryTopic(1 + random.nextInt(4));
        topic.pageSize = 1 + random.nextInt(30);
        for (int partition = 0; partition < topic.partitions.size(); partition++) {
            long offset = random.nextInt(3);
            for (int left = random.nextInt(40), time = 0; left > 0; left--, offset += 1 + random.nextInt(random.nextBoolean() ? 1 : 20)) {
                time = ordered ? time + random.nextInt(3) : random.nextInt(50);
                topic.add(partition, record(offset, Instant.ofEpochMilli(time), "k", "v" + random.nextInt(3)));
            }
        }
        return topic;
    }

    /** The oldest first. */
    private static List<String> matches(MemoryTopic topic, Filter filter) {
        List<Message> all = new ArrayList<>();
        for (int i = 0; i < topic.partitions.size(); i++) {
            int partition = i;
            topic.partitions.get(i).values().forEach(stored -> all.add(new Message(partition, stored)));
        }
        return new ArrayList<>(all.stream().filter(message -> filter.isEmpty() || message.stored().value()[1] == '1').sorted(Message.BY_TIME)
                .map(Message::id).toList());
    }

    private static List<Search> walk(MemoryTopic topic, SearchQuery first, boolean older) throws Exception {
        List<Search> pages = new ArrayList<>();
        for (Optional<SearchQuery> next = Optional.of(first); next.isPresent();) {
            Search page = search(topic, next.get());
            pages.add(page);
            assertThat(pages.size()).as("paging ends").isLessThan(1000);
            next = (older ? page.older() : page.newer()).map(first::withPage);
        }
        return pages;
    }

    private static List<String> ids(List<Search> pages) {
        return pages.stream().flatMap(page -> offsets(page).stream()).toList();
    }
}
