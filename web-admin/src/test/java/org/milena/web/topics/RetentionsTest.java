package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.rest.view.TopicSummary;

/** A topic whose log directory is offline is still listed, although its retention is unknown. */
class RetentionsTest {

    @Test
    void anUnknownRetentionIsLeftEmpty() {
        assertThat(new Retentions().inWords(null)).isEmpty();
        assertThat(TopicSummary.of(new TopicOverview("orders", "id", false, 1, 1, 0, 0, 0, null, 0, List.of(), 0)).retention()).isNull();
    }
}
