package org.milena.broker.operation.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.protocol.schema.StalledFollowerSchemas;

/** The list of stalled followers as it travels between brokers. */
class StalledMessagesTest {

    @Test
    void anotherBrokerReadsWhatWasWritten() {
        List<StalledFollower> followers = List.of(
                new StalledFollower(new Partition("orders", 7), 3, 1, "/données/로그 is offline", Duration.ofMillis(12_345)));
        Struct response = StalledMessages.response(followers);
        ByteBuffer bytes = ByteBuffer.allocate(response.sizeOf());
        response.writeTo(bytes);
        assertThat(StalledMessages.followers(StalledFollowerSchemas.RESPONSE.read(bytes.flip()))).isEqualTo(followers);
    }
}
