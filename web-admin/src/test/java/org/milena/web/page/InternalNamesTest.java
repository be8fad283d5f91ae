package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The warnings about changes to what Milena, a query or a connector depends on. */
class InternalNamesTest {

    private final InternalNames names = new InternalNames();

    @Test
    void aGroupsWarningNamesWhatAResetDamages() {
        assertThat(InternalNames.groupWarning("_milena-sql-job-a-checkpoint")).contains("damages the query");
        assertThat(InternalNames.groupWarning("_milena-sql-job-a-in")).contains("does not move the query");
        assertThat(InternalNames.groupWarning("_milena-sql-active")).contains("restart all queries");
        assertThat(InternalNames.groupWarning("_milena-connect")).contains("restart connectors");
        assertThat(InternalNames.groupWarning("connect-files")).contains("sink connector named files");
        assertThat(InternalNames.groupWarning("orders.DLT.replayed")).contains("replayed twice");
        assertThat(InternalNames.groupWarning("billing")).isEmpty();
    }

    @Test
    void everyKindOfOwnTopicAndTransactionHasAWarning() {
        assertThat(List.of("__consumer_offsets", "_schemas", "_milena-connect-offsets", "_milena-sql-queries", "_milena-jms-reply-a",
                "a-0a1b2c3d.checkpoints.internal")).map(names::topicWarning).doesNotContain("").doesNotHaveDuplicates();
        assertThat(List.of("_milena-connect-a-0", "_milena-sql-job-a-out-0-1", "_milena-move-a-0", "_milena-dead-letters-a"))
                .map(names::transactionWarning).doesNotContain("");
        assertThat(names.topicWarning("orders") + names.transactionWarning("orders")).isEmpty();
    }
}
