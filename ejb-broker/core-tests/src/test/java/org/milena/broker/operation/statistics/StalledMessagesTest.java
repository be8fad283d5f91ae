package org.milena.broker.operation.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.ListStalledFollowersResponseData;

/** The list of stalled followers as it travels between brokers. */
class StalledMessagesTest {

    @Test
    void anotherBrokerReadsWhatWasWritten() {
        List<StalledFollower> followers = List.of(
                new StalledFollower(new Partition("orders", 7), 3, 1, "/données/로그 is offline", Duration.ofMillis(12_345)));
        ListStalledFollowersResponseData response = StalledMessages.response(followers);
        assertThat(StalledMessages.followers(PrivateMessages.reread(response, 0))).isEqualTo(followers);
    }
}
