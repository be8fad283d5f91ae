package org.milena.sql.engine.catalog;

import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;
import org.milena.sql.engine.format.ConnectWrapper;
import org.milena.sql.engine.format.Format;
import org.milena.sql.engine.format.MissingFields;
import org.milena.sql.engine.format.MixedField;
import org.milena.sql.engine.format.RecordWarnings;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.engine.format.Shape.Sample;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Warning;

/** Finds the reasons for which a table's rows may not be what its producers meant, from the topic's oldest and newest records. */
final class TableWarnings {

    private static final int MAX_NAMES = 10;
    /** A partitioner counts as the producers' if this many of the newest keys are where it puts them. */
    private static final int CONFIRMING_KEYS = 10;
    /** The hashes of the default partitioners of Kafka's Java client and of librdkafka. */
    private static final List<ToLongFunction<byte[]>> HASHES = List.of(key -> Utils.toPositive(Utils.murmur2(key)),
            key -> Integer.toUnsignedLong(Hashing.crc32().hashBytes(key).asInt()));

    private final CorrectedTopic table;
    private final TopicEvidence topic;

    /** The bytes of a key, and a partition that has them. */
    private record Placed(ByteBuffer key, int partition) {
    }

    private TableWarnings(CorrectedTopic table) {
        this.table = table;
        this.topic = table.evidence();
    }

    static List<Warning> of(CorrectedTopic table) {
        TableWarnings warnings = new TableWarnings(table);
        return Stream.of(warnings.uncompactedKeys(), warnings.narrowKeys(), warnings.renamedFields(), warnings.mixedTypes())
                .flatMap(Optional::stream).toList();
    }

    /** Compaction compares the bytes of keys within a partition. It removes a tombstone, but not the older record that it cannot match. */
    private Optional<Warning> uncompactedKeys() {
        if (!topic.compacted()) {
            return Optional.empty();
        }
        String cause;
        if (hasSeveralKeySchemas()) {
            cause = "have several versions of their schema";
        } else if (topic.partitions().size() > 1 && keysHaveMoved()) {
            cause = "have moved to other partitions";
        } else {
            return Optional.empty();
        }
        return Optional.of(new Warning("KEYS_NOT_COMPACTED", "The keys of " + topic.topic() + " " + cause + ". The newest record of a key counts, "
                + "but compaction keeps the earlier one, so a deleted row returns once its tombstone is older than delete.retention.ms. "
                + "Write all rows to a new topic, for example with a new snapshot."));
    }

    private boolean hasSeveralKeySchemas() {
        if (table.correction().keyFormat() == Correction.KeyFormat.CONNECT_JSON) {
            return ConnectWrapper.countSchemas(bothEnds(RecentRecords::keys)) > 1;
        }
        return mayHaveVersions(RecordPart.KEY, table.key()) && bothEnds(RecentRecords::keys).stream()
                .map(key -> SchemaFrame.of(key.schemaHeader(), key.bytes())).filter(frame -> frame != null && !frame.inHeader())
                .map(SchemaFrame::id).distinct().count() > 1;
    }

    private boolean mayHaveVersions(RecordPart part, Shape shape) {
        return !shape.recordTypes().isEmpty() && topic.latest(part).filter(schema -> schema.source().entry().version() == 1).isEmpty();
    }

    private boolean keysHaveMoved() {
        List<Placed> keys = bothEnds(sample -> IntStream.range(0, sample.keys().size())
                .mapToObj(i -> new Placed(ByteBuffer.wrap(sample.keys().get(i).bytes()), sample.keyPartitions().get(i))).toList());
        Collections.reverse(keys);
        List<Placed> newestFirst = keys.stream().distinct().toList();
        if (newestFirst.stream().map(Placed::key).distinct().count() < newestFirst.size()) {
            return true;
        }
        int partitions = topic.partitions().size();
        return HASHES.stream().anyMatch(hash -> {
            long placed = newestFirst.stream().takeWhile(each -> hash.applyAsLong(each.key().array()) % partitions == each.partition()).count();
            return placed >= CONFIRMING_KEYS && placed < newestFirst.size();
        });
    }

    private Optional<Warning> narrowKeys() {
        Set<String> columns = table.table().upsert() ? missingFields(RecordPart.KEY, table.key(), true).columns() : Set.of();
        if (columns.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Warning(RecordWarnings.Kind.MISSING_FIELDS.name(), "Some keys of " + topic.topic() + " lack " + names(columns)
                + ". Their rows have NULL or the default there, and a later record with another value neither replaces nor deletes them. "
                + "Write all rows to a new topic, for example with a new snapshot."));
    }

    /** Values that only lack a column are older than it, which is no fault. */
    private Optional<Warning> renamedFields() {
        Shape value = table.value();
        MissingFields missing = missingFields(RecordPart.VALUE, value, value.hasConnectTypes() || table.table().layout().changeEvents());
        if (missing.renamed().isEmpty()) {
            return Optional.empty();
        }
        String remedy = value.format() == Format.AVRO ? "Register a schema with the former name as an alias, or write" : "Write";
        return Optional.of(new Warning(RecordWarnings.Kind.MISSING_FIELDS.name(), "Some records of " + topic.topic() + " lack "
                + names(missing.renamed()) + ", and have " + names(missing.instead()) + " instead. If a field was renamed, its column is NULL or "
                + "its default in their rows. " + remedy + " those rows again, for example with a new snapshot."));
    }

    /** @param completeJson whether JSON without a registered schema is expected to omit no field */
    private MissingFields missingFields(RecordPart part, Shape shape, boolean completeJson) {
        Function<RecentRecords, List<Sample>> samples = part == RecordPart.KEY ? RecentRecords::keys : RecentRecords::values;
        if (shape.format() == Format.JSON && completeJson) {
            return MissingFields.ofJson(shape, topic.decoded(part, shape, bothEnds(samples)));
        }
        return mayHaveVersions(part, shape) ? MissingFields.ofSchemas(topic.subject(part), topic.latest(part), shape, bothEnds(samples))
                : MissingFields.none();
    }

    private Optional<Warning> mixedTypes() {
        return Optional.of(table.mixedFields()).filter(fields -> !fields.isEmpty()).map(fields -> new Warning("MIXED_TYPES",
                "The table " + topic.topic() + " has values of mixed types. " + MixedField.describe(fields)
                + " ORDER BY, MIN and MAX treat such a column as text. Use TRY_CAST, or correct the table's columns."));
    }

    private <T> List<T> bothEnds(Function<RecentRecords, List<T>> part) {
        List<T> all = new ArrayList<>(part.apply(topic.oldest()));
        all.addAll(part.apply(topic.recent()));
        return all;
    }

    private static String names(Set<String> fields) {
        return fields.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + (fields.size() > MAX_NAMES ? " and more" : "");
    }
}
