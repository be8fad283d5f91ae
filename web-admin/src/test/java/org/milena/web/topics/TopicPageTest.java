package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.web.topics.TopicPage.OutOfSync;

/** The partition table of a topic. */
class TopicPageTest {

    @Test
    void replicasOutsideTheIsrAreShownWithTheirLag() {
        List<Follower> lagging = List.of(new Follower(0, 3, 7), new Follower(1, 2, 1200), new Follower(1, 3, -1), new Follower(1, 4, 2));
        assertThat(TopicPage.outOfSync(new Partition(1, 1, 4, List.of(1, 2, 3, 4), List.of(1, 4)), lagging)).extracting(OutOfSync::getLabel)
                .containsExactly("Broker 2 out of sync, lag 1,200", "Broker 3 out of sync");
    }
}
