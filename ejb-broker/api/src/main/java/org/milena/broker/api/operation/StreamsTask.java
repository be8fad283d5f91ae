package org.milena.broker.api.operation;

import java.util.List;
import org.milena.broker.api.operation.GroupOperations.Member;

/**
 * A task of a Kafka Streams application whose group uses {@code group.protocol=streams}.
 *
 * @param id         the subtopology and the partition number, such as {@code 0_3}
 * @param partitions those that it consumes and the caller may see, such as {@code orders-3}
 * @param owner      the member that runs it; null if it is not assigned
 * @param standbys   the members that keep a copy of its state
 */
public record StreamsTask(String id, List<String> partitions, Member owner, List<Member> standbys) {

    public StreamsTask {
        partitions = List.copyOf(partitions);
        standbys = List.copyOf(standbys);
    }
}
