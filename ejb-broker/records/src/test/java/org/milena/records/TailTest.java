package org.milena.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.records.MemoryTopic.CALLER;
import static org.milena.records.Records.record;
import static org.milena.records.SearchTest.orders;
import static org.milena.records.SearchTest.query;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.SearchQuery.Start;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.Filter;

class TailTest {

    private final MemoryTopic topic = orders(2, 1000);
    private final Tails tails = new Tails(topic, topic.topics(), new ContentReader(null));

    @Test
    void returnsTheLatestRecordsAndThenNewOnes() throws Exception {
        Tail.View first = poll(Filter.NONE);
        assertThat(first.messages()).hasSize(20);
        assertThat(offsets(first)).startsWith("1:499", "0:499", "1:498");
        assertThat(first.skippedOffsets()).isZero();

        topic.add(1, record(500, "new", "1"));
        topic.add(0, record(500, "new", "2"));
        topic.add(0, record(501, "new", "3"));
        assertThat(offsets(poll(Filter.NONE))).hasSize(23).startsWith("0:501", "1:500", "0:500");
        assertThat(poll(Filter.NONE).messages()).as("no duplicates").hasSize(23);
    }

    @Test
    void countsSkippedRecordsAndRetainsOnlyTheLimit() throws Exception {
        poll(Filter.NONE);
        for (int i = 0; i < 5000; i++) {
            topic.add(0, record(500 + i, "new", "x"));
        }

        Tail.View view = poll(Filter.NONE);

        assertThat(view.skippedOffsets()).isEqualTo(4000);
        assertThat(offsets(view)).hasSize(50).startsWith("0:5499", "0:5498");
    }

    @Test
    void returnsOnlyMatchingRecords() throws Exception {
        Filter filter = new Filter("", "", "", "", "key == 'wanted'");
        assertThat(poll(filter).messages()).isEmpty();
        topic.add(0, record(500, "other", "x"));
        topic.add(0, record(501, "wanted", "x"));

        assertThat(offsets(poll(filter))).containsExactly("0:501");
    }

    @Test
    void followsARecreatedTopic() throws Exception {
        poll(Filter.NONE);
        topic.partitions.forEach(partition -> partition.clear());
        topic.add(0, record(0, "again", "x"));

        assertThat(offsets(poll(Filter.NONE))).contains("0:0");
    }

    @Test
    void anUnavailablePartitionIsCounted() throws Exception {
        topic.failures.put(1, new OperationException(5, "LEADER_NOT_AVAILABLE", true, "Partition orders-1 has no leader"));

        Tail.View view = poll(Filter.NONE);

        assertThat(view.unavailablePartitions()).isEqualTo(1);
        assertThat(offsets(view)).hasSize(20).allMatch(offset -> offset.startsWith("0:"));
    }

    @Test
    void aPartitionThatWasUnavailableAtFirstStartsAtItsLatestRecords() throws Exception {
        topic.failures.put(1, new OperationException(5, "LEADER_NOT_AVAILABLE", true, "Partition orders-1 has no leader"));
        for (int offset = 500; offset < 3000; offset++) {
            topic.add(1, record(offset, "old", "x"));
        }
        poll(Filter.NONE);
        topic.failures.clear();

        Tail.View view = poll(Filter.NONE);

        assertThat(view.skippedOffsets()).isZero();
        assertThat(offsets(view)).hasSize(30).startsWith("1:2999");
    }

    @Test
    void aBusyPartitionDoesNotStarveTheOthers() throws Exception {
        Filter filter = new Filter("wanted", "", "", "", "");
        poll(filter);
        topic.add(1, record(500, "wanted", "x"));
        String large = "x".repeat(1 << 20);
        for (int offset = 500; offset < 510; offset++) {
            topic.add(0, record(offset, "large", large));
            if (offset == 504) {
                assertThat(poll(filter).messages()).as("partition 0 uses up the bytes of this poll").isEmpty();
            }
        }

        assertThat(offsets(poll(filter))).containsExactly("1:500");
    }

    private Tail.View poll(Filter filter) throws Exception {
        return tails.follow(CALLER, query(Start.NEWEST, 50, filter)).poll();
    }

    private static List<String> offsets(Tail.View view) {
        return view.messages().stream().map(message -> message.partition() + ":" + message.stored().offset()).toList();
    }
}
