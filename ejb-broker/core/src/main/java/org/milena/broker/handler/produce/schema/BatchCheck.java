package org.milena.broker.handler.produce.schema;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.api.registry.SchemaValidator;
import org.milena.broker.handler.produce.schema.ValidationRules.Mode;
import org.milena.broker.log.RecordErrors;
import org.milena.broker.log.validate.BatchCursor;
import org.milena.broker.log.validate.KeyValueWalker;

/** One pass over one batch. A key or value must be the magic byte 0, a schema id of four bytes and the payload. */
final class BatchCheck implements KeyValueWalker.Visitor {

    /** A payload is held in memory while it is checked, and compression lets a small batch hold a large one. */
    static final int MAX_PAYLOAD_BYTES = 8 << 20;

    private static final int PREFIX_BYTES = 5;
    private static final int MAX_ERRORS = 1000;
    private static final long NO_ID = Long.MIN_VALUE;

    private final ValidationRules rules;
    private final SchemaValidator registry;
    private final boolean caughtUp;
    private final Map<Integer, String> errors = new LinkedHashMap<>();
    private long lastKeyId = NO_ID;
    private long lastValueId = NO_ID;
    private boolean needsCatchUp;
    private ApiException refusal;

    /** INVALID_RECORD with the records at fault. */
    private static final class InvalidRecords extends InvalidRecordException implements RecordErrors {
        private static final long serialVersionUID = 1L;
        private final transient Map<Integer, String> errors;

        InvalidRecords(String message, Map<Integer, String> errors) {
            super(message);
            this.errors = errors;
        }

        @Override
        public Map<Integer, String> recordErrors() {
            return errors;
        }
    }

    /** @param caughtUp whether the registry was read to its end after the batch arrived, so that an unknown id is certainly wrong */
    BatchCheck(ValidationRules rules, SchemaValidator registry, boolean caughtUp) {
        this.rules = rules;
        this.registry = registry;
        this.caughtUp = caughtUp;
    }

    /** A batch with a broken frame, codec or checksum is not refused here, because the log refuses it with Kafka's error. */
    void run(KeyValueWalker walker, ByteBuffer records) {
        BatchCursor batch = new BatchCursor().reset(records);
        if (!batch.next() || batch.magic() != RecordBatch.MAGIC_VALUE_V2 || batch.compression() > CompressionType.ZSTD.id) {
            return;
        }
        try {
            walker.walk(records, batch, this);
            errors.entrySet().stream().findFirst().ifPresent(first -> refusal = new InvalidRecords("Schema validation of topic " + rules.topic()
                    + " failed. Record " + first.getKey() + " of the batch: " + first.getValue(), errors));
        } catch (InvalidRecordException e) {
            refusal = e;
        }
        if (refusal != null && !MemoryRecords.readableRecords(records.duplicate()).firstBatch().isValid()) {
            refusal = null;
        }
    }

    /** Whether the batch has an id that this broker may not have replayed yet. The check has no result then. */
    boolean needsCatchUp() {
        return needsCatchUp;
    }

    /** Returns null if the batch may be appended. */
    ApiException refusal() {
        return refusal;
    }

    @Override
    public int wanted(boolean key, int length) {
        Mode mode = rules.mode(key);
        return mode == Mode.NONE ? 0 : mode == Mode.PAYLOAD && length <= MAX_PAYLOAD_BYTES ? Math.max(length, PREFIX_BYTES) : PREFIX_BYTES;
    }

    @Override
    public boolean visit(int index, boolean key, ByteBuffer bytes, int position, int length) {
        if (length < PREFIX_BYTES || bytes.get(position) != 0) {
            return fault(index, key, "does not start with the magic byte 0 and a schema id; produce it with a schema registry serializer");
        }
        int id = bytes.getInt(position + 1);
        if (id != (key ? lastKeyId : lastValueId)) {
            if (!registry.isRegistered(id, rules.subject(key))) {
                return unregistered(index, key, id);
            }
            if (key) {
                lastKeyId = id;
            } else {
                lastValueId = id;
            }
        }
        return rules.mode(key) == Mode.ID || checkPayload(index, key, id, bytes, position, length);
    }

    private boolean unregistered(int index, boolean key, int id) {
        if (!caughtUp) {
            needsCatchUp = true;
            return false;
        }
        return fault(index, key, "has schema id " + id
                + (registry.exists(id) ? ", which is not registered under subject " + rules.subject(key) : ", which the registry does not have"));
    }

    private boolean checkPayload(int index, boolean key, int id, ByteBuffer bytes, int position, int length) {
        if (length > MAX_PAYLOAD_BYTES) {
            return fault(index, key, "has " + length + " bytes, and payload validation accepts at most " + MAX_PAYLOAD_BYTES);
        }
        return registry.payloadProblem(id, bytes.slice(position + PREFIX_BYTES, length - PREFIX_BYTES))
                .map(problem -> fault(index, key, "does not match schema " + id + ": " + problem)).orElse(true);
    }

    private boolean fault(int index, boolean key, String problem) {
        errors.putIfAbsent(index, (key ? "The key " : "The value ") + problem);
        return errors.size() < MAX_ERRORS;
    }
}
