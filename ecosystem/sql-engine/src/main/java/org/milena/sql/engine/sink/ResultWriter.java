package org.milena.sql.engine.sink;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.CommittingSinkWriter;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.connector.kafka.sink.KafkaWriterState;
import org.apache.flink.connector.kafka.sink.TwoPhaseCommittingStatefulSink.PrecommittingStatefulSinkWriter;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.Admin;

/**
 * Flink's Kafka writer with two corrections. It closes the admin client that the writer leaks at every start. It also never throws from
 * {@code close}, because Flink ends the whole TaskManager if that happens in a cancelled or failed task.
 *
 * @param <T> the type of the rows
 */
final class ResultWriter<T> implements StatefulSinkWriter<T, KafkaWriterState>, CommittingSinkWriter<T, KafkaCommittable> {
    private static final Logger LOG = System.getLogger(ResultWriter.class.getName());

    private final PrecommittingStatefulSinkWriter<T, KafkaWriterState, KafkaCommittable> kafka;

    ResultWriter(PrecommittingStatefulSinkWriter<T, KafkaWriterState, KafkaCommittable> kafka) {
        this.kafka = kafka;
        // The writer uses the client only while it is created.
        try {
            Field field = kafka.getClass().getDeclaredField("adminClient");
            field.setAccessible(true);
            if (field.get(kafka) instanceof Admin admin) {
                admin.close(Duration.ZERO);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Flink's Kafka connector is not supported", e);
        }
    }

    @Override
    public void write(T row, Context context) throws IOException, InterruptedException {
        kafka.write(row, context);
    }

    @Override
    public void flush(boolean endOfInput) throws IOException, InterruptedException {
        kafka.flush(endOfInput);
    }

    @Override
    public Collection<KafkaCommittable> prepareCommit() throws IOException, InterruptedException {
        return kafka.prepareCommit();
    }

    @Override
    public List<KafkaWriterState> snapshotState(long checkpointId) throws IOException {
        return kafka.snapshotState(checkpointId);
    }

    /** An error here loses nothing: it concerns only records that no checkpoint includes. */
    @Override
    public void close() {
        try {
            kafka.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "A query's producer did not close cleanly. Its open transaction is aborted when the query resumes: " + e);
        }
    }
}
