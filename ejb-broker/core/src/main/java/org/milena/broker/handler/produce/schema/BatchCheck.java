package org.milena.broker.handler.produce.schema;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.api.registry.SchemaUse;
import org.milena.broker.api.registry.SchemaValidator;
import org.milena.broker.handler.produce.schema.ValidationRules.Mode;
import org.milena.broker.log.validate.CheckedBatch;
import org.milena.broker.log.validate.RecordErrors;
import org.milena.broker.log.validate.RecordField;
import org.milena.broker.log.validate.RecordInspector;
import org.milena.broker.log.validate.RecordValidator;
import org.milena.broker.replication.Partition;
import org.milena.schema.wire.RecordPart;

/** One pass over one batch, which makes the log's checks and those of the schemas together. */
final class BatchCheck implements RecordInspector {

    private static final int MAX_ERRORS = 1000;
    private static final byte[] KEY_HEADER = RecordPart.KEY.headerName().getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE_HEADER = RecordPart.VALUE.headerName().getBytes(StandardCharsets.UTF_8);

    private final ValidationRules rules;
    private final SchemaValidator registry;
    private final Pass pass;
    /** Null if keys are not validated; likewise the values. */
    private final PartCheck keys;
    private final PartCheck values;
    private final RecordField headerName = new RecordField(VALUE_HEADER.length);
    private final Map<Integer, String> errors = new LinkedHashMap<>();

    /** When a pass runs. */
    enum Pass {
        EVENT_LOOP,
        WORKER,
        /** On a worker, after the registry was read to its end, so that an unknown id is certainly wrong. */
        CAUGHT_UP
    }

    /** Ends a pass early. The validator would take any other exception for a codec's. */
    private static final class Interruption extends ApiException {
        private static final long serialVersionUID = 1L;

        /** @param failure of the registry; null for an id that is unknown so far */
        Interruption(Throwable failure) {
            super(failure);
        }
    }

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

    BatchCheck(ValidationRules rules, SchemaValidator registry, Pass pass) {
        this.rules = rules;
        this.registry = registry;
        this.pass = pass;
        keys = partCheck(RecordPart.KEY);
        values = partCheck(RecordPart.VALUE);
    }

    private PartCheck partCheck(RecordPart part) {
        return rules.mode(part) == Mode.NONE ? null : new PartCheck(rules, part, registry, this::subjectProblem);
    }

    /**
     * Returns null if the batch names a schema that only a later pass can judge.
     *
     * @throws ApiException why the batch is refused
     */
    CheckedBatch run(RecordValidator validator, Partition partition, ByteBuffer records, long nowMs) {
        try {
            CheckedBatch checked = validator.inspect(partition.topicPartition(), records, partition.log().config(), nowMs, this);
            if (!errors.isEmpty()) {
                throw refusal();
            }
            return checked;
        } catch (Interruption e) {
            if (e.getCause() != null) {
                throw new IllegalStateException("The schema registry failed", e.getCause());
            }
            return null;
        }
    }

    @Override
    public RecordField key() {
        return keys == null ? null : keys.content;
    }

    @Override
    public RecordField value() {
        return values == null ? null : values.content;
    }

    @Override
    public RecordField headerName(int length) {
        return length == KEY_HEADER.length || length == VALUE_HEADER.length ? headerName : null;
    }

    @Override
    public RecordField headerValue() {
        PartCheck part = headerName.isEqualTo(VALUE_HEADER) ? values : headerName.isEqualTo(KEY_HEADER) ? keys : null;
        return part == null ? null : part.header;
    }

    @Override
    public void inspect(int index) {
        try {
            inspect(index, keys);
            inspect(index, values);
        } catch (ApiException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new Interruption(e);
        }
    }

    private void inspect(int index, PartCheck part) {
        String problem = part == null ? null : part.endRecord();
        if (problem != null && errors.putIfAbsent(index, problem) == null && errors.size() == MAX_ERRORS) {
            throw refusal();
        }
    }

    private String subjectProblem(SchemaUse use) {
        String problem = registry.subjectProblem(use, pass != Pass.EVENT_LOOP).orElse(null);
        if (problem != null && pass != Pass.CAUGHT_UP) {
            throw new Interruption(null);
        }
        return problem;
    }

    private InvalidRecords refusal() {
        Map.Entry<Integer, String> first = errors.entrySet().iterator().next();
        return new InvalidRecords("Schema validation of topic " + rules.topic() + " failed. Record " + first.getKey() + " of the batch: "
                + first.getValue(), errors);
    }
}
