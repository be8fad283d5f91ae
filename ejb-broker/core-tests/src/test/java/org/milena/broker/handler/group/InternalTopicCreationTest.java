package org.milena.broker.handler.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.junit.jupiter.api.Test;

/** The controller refuses a whole request that has more than 10,000 partitions. */
class InternalTopicCreationTest {

    @Test
    void topicsBeyondTheLimitOfOneRequestAreLeftForTheNext() {
        assertThat(InternalTopicCreation.request(topics(101, 100)).topics()).hasSize(100);
    }

    @Test
    void aSingleTopicBeyondTheLimitIsRequestedSoThatTheMemberLearnsTheCause() {
        assertThat(InternalTopicCreation.request(topics(2, 10_001)).topics()).hasSize(1);
    }

    private static List<CreatableTopic> topics(int count, int partitions) {
        return IntStream.range(0, count).mapToObj(index -> new CreatableTopic().setName("t" + index).setNumPartitions(partitions)).toList();
    }
}
