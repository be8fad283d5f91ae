package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.Logged;

/** The server log tells an operator why records are gone. */
class RetentionMessagesTest {

    private final LogFixture fixture = new LogFixture(new SimulatedDisk(), Path.of("/logs"));

    @BeforeEach
    void appendOneRecord() {
        fixture.config = LogFixture.config(1000, Long.MAX_VALUE, -1, 10_000);
        fixture.open();
        fixture.append("old");
    }

    @Test
    void expiredSegmentsAreLoggedWithTheLimits() {
        assertThat(messagesOfACheck()).isEmpty();
        fixture.now.addAndGet(10_001);
        assertThat(messagesOfACheck()).containsExactly("Deleted 1 segment(s) of " + fixture.log().topicPartition()
                + " by retention (retention.ms=10000, retention.bytes=-1). The log start offset moved from 0 to 1");
    }

    @Test
    void segmentsOfDeletedRecordsAreNotAttributedToRetention() {
        fixture.log().advanceLogStart(1);
        assertThat(messagesOfACheck())
                .containsExactly("Deleted 1 segment(s) of " + fixture.log().topicPartition() + " below the log start offset 1");
    }

    private List<String> messagesOfACheck() {
        try (Logged logged = new Logged(LogRemovals.class.getName())) {
            fixture.log().enforceRetention(fixture.now.get(), Long.MAX_VALUE);
            return logged.messages();
        }
    }
}
