package org.milena.broker.operation.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.broker.operation.group.ShareStatisticsMessages.Led;
import org.milena.broker.operation.group.ShareStatisticsMessages.Query;
import org.milena.broker.operation.group.ShareStatisticsMessages.Report;

/** Every field of ShareGroupStatistics survives serialization. */
class ShareStatisticsMessagesTest {

    private static Struct reread(Struct struct) {
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        return struct.schema().read(bytes.flip());
    }

    @Test
    void requestAndResponseAreReadAsWritten() {
        Query query = new Query(Set.of("Käufer", "주문"), 7);
        Report report = new Report(
                List.of(new Led("주문", new PartitionDeliveries("jobs", 12, 13, new Deliveries(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)))),
                List.of(new PendingAcknowledgement("Käufer", "bills", 1, 2, 3, 9, 5)));

        assertThat(ShareStatisticsMessages.query(reread(ShareStatisticsMessages.request(query)))).isEqualTo(query);
        assertThat(ShareStatisticsMessages.report(reread(ShareStatisticsMessages.response(report)))).isEqualTo(report);
    }
}
