package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.StreamsTask;

/** The lag of a Streams group's tasks. */
class TaskRowTest {

    @Test
    void aTasksLagIsTheSumOfItsKnownPartitions() {
        assertThat(TaskRow.of(List.of(task("a-0", "b-0", "c-0"), task("a-1")), List.of(row("a", 0, 3), row("b", 0, 4), row("c", 0, -1))))
                .extracting(TaskRow::lag).containsExactly(7L, -1L);
    }

    @Test
    void aLongTableKeepsTheTasksWithTheLargestLag() {
        assertThat(TaskRow.of(IntStream.range(0, 300).mapToObj(index -> task("a-" + index)).toList(), List.of(row("a", 299, 5))))
                .hasSize(TaskRow.MAX_ROWS).first().extracting(TaskRow::lag).isEqualTo(5L);
    }

    private static StreamsTask task(String... partitions) {
        return new StreamsTask("0_0", List.of(partitions), null, List.of());
    }

    private static PartitionRow row(String topic, int partition, long lag) {
        return new PartitionRow(topic, partition, 0, 0, lag, lag, 0, "", false);
    }
}
