package org.milena.broker.handler.produce.schema;

import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.validate.RecordValidators;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.time.BrokerClock;

/** Finds the batches of a produce request that need schema validation. A topic without validation costs two look-ups of its configs. */
public final class SchemaValidation {

    private final Supplier<MetadataImage> metadata;
    private final InstalledValidator validator;
    private final CatchUps catchUps;
    private final Executor workers;
    private final BrokerClock clock;
    private final RecordValidators validators = new RecordValidators(2 * Runtime.getRuntime().availableProcessors());

    /** Finds a partition that this broker leads and the sender may write to, or returns null. Other batches are not worth checking. */
    public interface Writable {
        Partition find(TopicProduceData topic, int partition);
    }

    /**
     * @param metadata      must have a topic before its partitions accept records
     * @param catchUpThread one thread, which may block
     * @param workers       check payloads; each connection has at most one task waiting
     */
    public SchemaValidation(Supplier<MetadataImage> metadata, InstalledValidator validator, Executor catchUpThread, Executor workers,
                            BrokerClock clock) {
        this.metadata = metadata;
        this.validator = validator;
        this.catchUps = new CatchUps(catchUpThread, clock::nanoTime);
        this.workers = workers;
        this.clock = clock;
    }

    /** Returns null if no batch needs validation. */
    public RequestValidation begin(ProduceRequestData request, boolean byId, Writable writable) {
        MetadataImage image = metadata.get();
        RequestValidation validation = null;
        for (TopicProduceData topic : request.topicData()) {
            ValidationRules rules = ValidationRules.of(byId ? image.topic(topic.topicId()) : image.topic(topic.name()));
            if (rules == null) {
                continue;
            }
            for (PartitionProduceData data : topic.partitionData()) {
                Partition partition = writable.find(topic, data.index());
                if (partition != null && data.records() instanceof MemoryRecords records) {
                    validation = validation != null ? validation : new RequestValidation(validator.get(), catchUps, workers, validators, clock);
                    validation.add(data, partition, rules, records.buffer());
                }
            }
        }
        return validation;
    }

    /**
     * Decides just before the append, because the topic may have been created, moved here or given validation since {@link #begin}.
     *
     * @param validation the result of {@link #begin}, finished
     * @return null if the batch may be appended
     */
    public ApiException refusal(RequestValidation validation, String topic, PartitionProduceData data) {
        boolean validated = validation != null && validation.covers(data);
        if (!validated && ValidationRules.of(metadata.get().topic(topic)) == null || !(data.records() instanceof MemoryRecords)) {
            return null;
        }
        return validated ? validation.refusal(data) : RequestValidation.retriable("the topic changed while the request was being served");
    }
}
