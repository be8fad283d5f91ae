package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.RecordOperations;

/** Exposes the operations on records to components in the same application server. */
@Startup
@Singleton(name = "RecordOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class RecordOperationsBean implements RecordOperations {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private RecordOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().records();
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return operations.offsets(caller, topic, partition);
    }

    @Override
    public CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        return operations.offsetAt(caller, topic, partition, time);
    }

    @Override
    public Map<Integer, CompletionStage<Range>> ranges(Caller caller, String topic, Collection<Integer> partitions) {
        return operations.ranges(caller, topic, partitions);
    }

    @Override
    public Map<Integer, CompletionStage<Long>> offsetsAt(Caller caller, String topic, Collection<Integer> partitions, Instant time) {
        return operations.offsetsAt(caller, topic, partitions, time);
    }

    @Override
    public CompletionStage<Map<Integer, RecordPage>> readTogether(Caller caller, List<RecordQuery> queries) {
        return operations.readTogether(caller, queries);
    }

    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        return operations.read(caller, query);
    }

    @Override
    public CompletionStage<RecordPage> readLarge(Caller caller, String topic, int partition, long offset) {
        return operations.readLarge(caller, topic, partition, offset);
    }

    @Override
    public CompletionStage<SentRecord> sendCompressed(Caller caller, String topic, NewRecord content) {
        return operations.sendCompressed(caller, topic, content);
    }

    @Override
    public CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord content) {
        return operations.send(caller, topic, content);
    }

    @Override
    public CompletionStage<DeadLetterBatch.Outcome> closeDeadLetters(Caller caller, DeadLetterBatch batch) {
        return operations.closeDeadLetters(caller, batch);
    }

    @Override
    public CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before) {
        return operations.deleteBefore(caller, topic, partition, before);
    }
}
