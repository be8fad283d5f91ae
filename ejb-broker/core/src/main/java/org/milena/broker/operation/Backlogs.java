package org.milena.broker.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** What there is to read in many partitions: one request to each node that leads some of them. */
final class Backlogs {

    private final Addresses addresses;

    Backlogs(Addresses addresses) {
        this.addresses = addresses;
    }

    /**
     * Without those that nobody can say it of: their topic is deleted, or they have no leader.
     *
     * @param offsets where reading is to begin; {@link BacklogMessages#NO_OFFSET} if only the partition's ends are wanted
     */
    CompletableFuture<Map<TopicPartition, Backlog>> of(Caller caller, Map<TopicPartition, Long> offsets) {
        Map<Node, List<Position>> byLeader = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            try {
                byLeader.computeIfAbsent(addresses.leader(partition.topic(), partition.partition()), node -> new ArrayList<>())
                        .add(new Position(partition, offset));
            } catch (InvalidMetadataException e) {
                // nobody leads it
            }
        });
        return Answers.ofAll(List.copyOf(byLeader.entrySet()), leader -> leader.getKey().ask(caller,
                new StructMessage(PrivateApiKey.DESCRIBE_BACKLOGS, BacklogMessages.request(leader.getValue())), StructMessage.class)
                .thenApply(response -> known(leader.getValue(), BacklogMessages.backlogs(response.struct())))).thenApply(answers -> {
                    Map<TopicPartition, Backlog> all = new HashMap<>();
                    answers.forEach(all::putAll);
                    return all;
                });
    }

    private static Map<TopicPartition, Backlog> known(List<Position> asked, List<Backlog> answers) {
        Map<TopicPartition, Backlog> known = new HashMap<>();
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i).error() == Errors.NONE) {
                known.put(asked.get(i).partition(), answers.get(i));
            }
        }
        return known;
    }
}
