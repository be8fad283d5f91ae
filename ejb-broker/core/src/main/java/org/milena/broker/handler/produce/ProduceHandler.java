package org.milena.broker.handler.produce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.authorizer.TopicAuthorization;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.produce.schema.RequestValidation;
import org.milena.broker.handler.produce.schema.SchemaValidation;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.log.validate.BatchCursor;
import org.milena.broker.log.validate.CheckedBatch;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.transaction.TransactionAdmission;
import org.milena.protocol.PrivateProduceFields;
import org.milena.protocol.TaggedFields;

/**
 * Produce. The connection already lives on a data loop of a log directory, so appends to that directory happen right here, on
 * the thread that read the request; appends to another directory are handed to its threads. The answer leaves when every
 * partition's records are committed. Where a batch begins a transaction in its partition, the transaction coordinator is asked first,
 * and the connection's next requests wait behind; nobody else does. A topic that the principal may not write to fails, and the others
 * are served. Schema validation comes before all of this, and holds back the connection's next requests in the same way.
 */
public final class ProduceHandler implements RequestHandler<ProduceRequestData> {

    private static final Logger LOG = System.getLogger(ProduceHandler.class.getName());
    private static final short TOPIC_IDS_SINCE = 13;
    private static final int ZSTD = 4;
    private static final int ATTRIBUTES_LOW_BYTE = BatchCursor.ATTRIBUTES_OFFSET + 1;

    /** A client id that Kafka lets write what only coordinators should, to repair it. */
    private static final String MAY_WRITE_INTERNAL_TOPICS = "__admin_client";

    private final ReplicaManager replicas;
    private final TopicMetrics metrics;
    private final TransactionAdmission admission;
    private final SchemaValidation schemas;
    private final Turns turns = new Turns();
    private final DeferredFirstBatches firstBatches;

    /** A handler without schema validation. */
    public ProduceHandler(ReplicaManager replicas, TopicMetrics metrics, TransactionAdmission admission) {
        this(replicas, metrics, admission, null);
    }

    public ProduceHandler(ReplicaManager replicas, TopicMetrics metrics, TransactionAdmission admission, SchemaValidation schemas) {
        this.schemas = schemas;
        this.replicas = replicas;
        this.metrics = metrics;
        this.admission = admission;
        this.firstBatches = new DeferredFirstBatches(replicas.clock()::nanoTime);
    }

    @Override
    public void handle(RequestContext context, ProduceRequestData request) {
        short acks = request.acks();
        if (acks < -1 || acks > 1) {
            throw new InvalidRequiredAcksException("acks " + acks + " is not one of -1, 0, 1");
        }
        if (turns.mustWait(context)) {
            turns.await(context, guarded(context, () -> produce(context, request)));
        } else {
            produce(context, request);
        }
    }

    /** For what runs later: nobody else would answer for it. */
    private static Runnable guarded(RequestContext context, Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "Produce version " + context.apiVersion() + " from client \"" + context.clientId() + "\" failed", e);
                context.fail(e);
            }
        };
    }

    private void produce(RequestContext context, ProduceRequestData request) {
        boolean durable = TaggedFields.has(request, PrivateProduceFields.DURABLE_TAG);
        ProduceOperation operation = new ProduceOperation(context, request.acks(), durable, request.timeoutMs(), replicas::metadata);
        RequestValidation validation = schemas == null ? null
                : schemas.begin(request, context.apiVersion() >= TOPIC_IDS_SINCE, (topic, index) -> writable(operation, topic, index));
        operation.validation(validation);
        if (validation == null || validation.isFinished()) {
            admit(operation, request);
            return;
        }
        turns.hold(context);
        validation.finish(context, () -> turns.resume(context, guarded(context, () -> admit(operation, request))));
    }

    private Partition writable(ProduceOperation operation, TopicProduceData topic, int index) {
        try {
            return find(operation, topic, index);
        } catch (ApiException e) { // the append reports it
            return null;
        }
    }

    private void admit(ProduceOperation operation, ProduceRequestData request) {
        RequestContext context = operation.context();
        if (request.transactionalId() == null) {
            if (isTransactional(request)) {
                context.fail(new TransactionalIdAuthorizationException("A produce request with transactional records must have a transactional id"));
                return;
            }
            append(operation, request, null);
            return;
        }
        TransactionAdmissions admissions = new TransactionAdmissions(context, request.transactionalId());
        try {
            if (operation.authorization().isRestricted() && isTransactional(request)) {
                context.authorization().require(Operation.WRITE, Resource.transactionalId(request.transactionalId()));
            }
            collect(admissions, operation, request);
        } catch (ApiException e) {
            context.fail(e);
            return;
        }
        if (admissions.nothingToAsk()) {
            append(operation, request, admissions);
            return;
        }
        turns.hold(context);
        admissions.ask(admission, () -> turns.resume(context, guarded(context, () -> append(operation, request, admissions))));
    }

    private static boolean isTransactional(ProduceRequestData request) {
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData data : topic.partitionData()) {
                if (data.records() instanceof MemoryRecords records && (attributes(records.buffer()) & BatchCursor.TRANSACTIONAL_FLAG) != 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private void collect(TransactionAdmissions admissions, ProduceOperation operation, ProduceRequestData request) {
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData data : topic.partitionData()) {
                try {
                    MemoryRecords records = data.records() instanceof MemoryRecords sent ? sent : MemoryRecords.EMPTY;
                    admissions.add(find(operation, topic, data.index()), records.buffer());
                } catch (InvalidMetadataException | InvalidTopicException | AuthorizationException e) {
                    // the append will say so
                }
            }
        }
    }

    /** @param admissions null without a transactional id */
    private void append(ProduceOperation operation, ProduceRequestData request, TransactionAdmissions admissions) {
        for (TopicProduceData topic : request.topicData()) {
            TopicProduceResponse answers = new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            operation.response().responses().add(answers);
            for (PartitionProduceData data : topic.partitionData()) {
                PartitionProduceResponse answer = new PartitionProduceResponse().setIndex(data.index());
                answers.partitionResponses().add(answer);
                append(operation, topic, data, answer, admissions);
            }
        }
        operation.done();
    }

    /** Asked before a transaction grows, too: none shall hold a partition that its client may not write to. */
    private Partition find(ProduceOperation operation, TopicProduceData topic, int index) {
        RequestContext context = operation.context();
        boolean byId = context.apiVersion() >= TOPIC_IDS_SINCE;
        if (operation.authorization().isRestricted()) {
            authorize(operation.authorization(), topic, byId);
        }
        Partition partition = byId ? replicas.partition(topic.topicId(), index) : replicas.partition(topic.name(), index);
        if (Topic.isInternal(partition.topicPartition().topic()) && !context.clientId().equals(MAY_WRITE_INTERNAL_TOPICS)) {
            throw new InvalidTopicException("Cannot append to internal topic " + partition.topicPartition().topic());
        }
        SchemaTopic.requireNotOwned(partition.topicPartition().topic(), replicas.metadata(), "write to");
        return partition;
    }

    private void authorize(TopicAuthorization authorization, TopicProduceData topic, boolean byId) {
        if (byId) {
            TopicImage found = replicas.metadata().topic(topic.topicId());
            authorization.requireById(found == null ? null : found.name());
        } else {
            authorization.requireByName(topic.name());
        }
    }

    private void append(ProduceOperation operation, TopicProduceData topic, PartitionProduceData data, PartitionProduceResponse answer,
                        TransactionAdmissions admissions) {
        Partition partition;
        try {
            partition = find(operation, topic, data.index());
        } catch (ApiException e) {
            firstBatches.refused(topic, data, e);
            operation.failed(answer, e);
            return;
        }
        TransactionAdmissions.Admitted transaction = admissions == null ? null : admissions.outcome(partition);
        ApiException refusal = transaction == null ? null : transaction.refused();
        if (refusal == null && schemas != null) {
            refusal = schemas.refusal(operation.validation(), partition.topicPartition().topic(), data);
        }
        if (refusal != null) {
            if (transaction == null || transaction.refused() == null) { // after a refused admission, the log itself expects this batch
                firstBatches.refused(topic, data, refusal);
            }
            operation.failed(answer, refusal);
            metrics.appendFailed(partition.counters(), refusal);
            return;
        }
        append(operation, partition, topic, data, transaction == null ? null : transaction.guard(), answer);
    }

    private void append(ProduceOperation operation, Partition partition, TopicProduceData topic, PartitionProduceData data,
                        TransactionGuard guard, PartitionProduceResponse answer) {
        operation.begin();
        if (partition.inContext()) {
            appendHere(operation, partition, topic, data, guard, answer);
        } else {
            operation.begin(); // the answer is not complete before append returns, and the listener may be called before that
            partition.execute(() -> {
                appendHere(operation, partition, topic, data, guard, answer);
                operation.done();
            });
        }
    }

    private void appendHere(ProduceOperation operation, Partition partition, TopicProduceData topic, PartitionProduceData data,
                            TransactionGuard guard, PartitionProduceResponse answer) {
        operation.begin(); // the records may be committed before the answer says where they are
        try {
            ByteBuffer records = records(data, operation.version());
            int bytes = records.remaining();
            answer.setLogStartOffset(partition.log().logStartOffset());
            firstBatches.requireOrder(topic, data, partition.log());
            PendingAppend pending = new PendingAppend(operation, answer);
            CheckedBatch checked = operation.validation() == null ? null : operation.validation().checked(data);
            LogAppendInfo info = checked != null ? partition.append(checked, operation.acks(), guard, pending)
                    : partition.append(records, AppendOrigin.CLIENT, operation.acks(), guard, pending);
            answer.setBaseOffset(info.firstOffset()).setLogAppendTimeMs(info.logAppendTime()).setLogStartOffset(info.logStartOffset());
            metrics.appended(partition.counters(), bytes, info);
            pending.startTimer(partition);
        } catch (ApiException e) {
            firstBatches.refused(topic, data, e);
            metrics.appendFailed(partition.counters(), e);
            operation.failed(answer, e);
            operation.done();
        } catch (RuntimeException | Error e) { // e.g. a codec whose native library can't be loaded
            LOG.log(Level.ERROR, "Append to " + partition.topicPartition() + " failed", e);
            metrics.appendFailed(partition.counters(), e);
            operation.failed(answer, e);
            operation.done();
        } finally {
            operation.done();
        }
    }

    private static ByteBuffer records(PartitionProduceData data, short version) {
        if (!(data.records() instanceof MemoryRecords records) || records.sizeInBytes() == 0) {
            throw new org.apache.kafka.common.InvalidRecordException("Produce requests with version " + version
                    + " must have exactly one record batch per partition");
        }
        ByteBuffer buffer = records.buffer();
        if (version < 7 && (attributes(buffer) & BatchCursor.COMPRESSION_MASK) == ZSTD) {
            throw new UnsupportedCompressionTypeException("Produce requests with version " + version + " are not allowed to use ZStandard compression");
        }
        return buffer;
    }

    /** Of the first batch; 0 where none of version 2 begins, which the append refuses. */
    private static int attributes(ByteBuffer records) {
        int start = records.position();
        boolean known = records.remaining() > ATTRIBUTES_LOW_BYTE && records.get(start + BatchCursor.MAGIC_OFFSET) >= 2;
        return known ? records.get(start + ATTRIBUTES_LOW_BYTE) : 0;
    }
}
