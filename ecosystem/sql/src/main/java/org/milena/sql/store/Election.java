package org.milena.sql.store;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * This server's membership in the group that elects the active server: the member that is assigned the store's only partition. The assignment is
 * sticky, so a server that joins takes nothing over. The election only chooses; {@link StatusWriter} fences. One thread uses an instance.
 */
final class Election implements AutoCloseable {

    private final KafkaConsumer<String, byte[]> member;

    Election(KafkaConsumer<String, byte[]> member) {
        this.member = member;
        member.subscribe(List.of(StoreClients.TOPIC), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                member.pause(partitions);
                partitions.forEach(partition -> member.seek(partition, 0));
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                // The next call of isElected reports it.
            }
        });
    }

    /** Takes part in a rebalance, if there is one. */
    boolean isElected() {
        member.poll(Duration.ofMillis(10));
        return member.assignment().contains(StoreClients.PARTITION);
    }

    @Override
    public void close() {
        member.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP).withTimeout(Duration.ofSeconds(2)));
    }
}
