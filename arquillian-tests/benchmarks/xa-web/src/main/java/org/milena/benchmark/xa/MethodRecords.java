package org.milena.benchmark.xa;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;

/** The work of {@link SingleRecords} and {@link RecordBatches}, as listener methods. */
@ApplicationScoped
@DeclareTopic(name = MethodRecords.SINGLE, partitions = Methods.PARTITIONS)
@DeclareTopic(name = MethodRecords.BATCH, partitions = Methods.PARTITIONS)
public class MethodRecords {

    static final String SINGLE = "method-single";
    static final String BATCH = "method-batch";

    @EJB
    private Rows rows;
    @EJB
    private Deliveries deliveries;

    @OnRecord(name = SINGLE, topic = SINGLE, group = SINGLE)
    void single(byte[] message) throws SQLException {
        rows.insert(Message.id(message));
        deliveries.count(1);
    }

    @OnRecord(name = BATCH, topic = BATCH, group = BATCH, properties = "maxPollRecords=100")
    void batch(List<byte[]> messages) throws SQLException {
        rows.insert(messages.stream().map(Message::id).toList());
        deliveries.count(messages.size());
    }
}
