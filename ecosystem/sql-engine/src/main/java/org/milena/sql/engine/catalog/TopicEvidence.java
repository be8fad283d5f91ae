package org.milena.sql.engine.catalog;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.ContentDecoder;
import org.milena.sql.engine.format.Format;
import org.milena.sql.engine.format.Registered;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.engine.format.Shape.Sample;
import org.milena.sql.engine.format.Subject;
import org.milena.sql.engine.format.UnreadableException;

/**
 * What a topic's table is derived from: its schemas and its recent records. Each is fetched when it is first needed, so that several corrections can
 * be tried on the same evidence. It is used by one thread.
 */
final class TopicEvidence {

    private final Connection connection;
    private final TopicDescription description;
    private final boolean compacted;
    private final Map<RecordPart, Optional<Registered>> schemas = new EnumMap<>(RecordPart.class);
    private RecentRecords recent;
    private RecentRecords oldest;
    private List<Sample> firstValues;
    private boolean forbidden;

    TopicEvidence(Connection connection, TopicDescription description, boolean compacted) {
        this.connection = connection;
        this.description = description;
        this.compacted = compacted;
    }

    String topic() {
        return description.name();
    }

    boolean compacted() {
        return compacted;
    }

    List<TopicPartition> partitions() {
        return description.partitions().stream().map(partition -> new TopicPartition(topic(), partition.partition())).toList();
    }

    Subject subject(RecordPart part) {
        return connection.subject(topic(), part);
    }

    /** @param several whether the fields of several record types may be combined */
    Optional<Shape> registered(RecordPart part, boolean several) {
        return Shape.registered(subject(part), latest(part), samples(part), several);
    }

    Optional<Registered> latest(RecordPart part) {
        return schemas.computeIfAbsent(part, this::fetchLatest);
    }

    private Optional<Registered> fetchLatest(RecordPart part) {
        try {
            return subject(part).latest();
        } catch (RegistryClientException e) {
            throw e.kind() == Kind.FORBIDDEN ? TableProblem.forbidden("You may not read the schema of subject " + subject(part).name() + ".") : e;
        }
    }

    /** Returns none to a user who may only write the topic, and who still gets its table. */
    List<Sample> samples(RecordPart part) {
        return part == RecordPart.KEY ? recent().keys() : recent().values();
    }

    RecentRecords recent() {
        if (recent == null) {
            try {
                recent = RecentRecords.read(connection, partitions());
            } catch (TopicAuthorizationException e) {
                forbidden = true;
                recent = RecentRecords.NONE;
            }
        }
        return recent;
    }

    RecentRecords oldest() {
        if (oldest == null) {
            oldest = recent().equals(RecentRecords.NONE) ? RecentRecords.NONE : RecentRecords.oldest(connection, partitions());
        }
        return oldest;
    }

    /** Returns the sampled values for a table whose columns depend on them. */
    List<Sample> requiredValues() {
        List<Sample> values = samples(RecordPart.VALUE);
        if (forbidden) {
            throw TableProblem.forbidden("You may not read the topic " + topic() + ". It needs the right READ.");
        }
        return values;
    }

    List<Sample> firstValues() {
        if (firstValues == null) {
            firstValues = RecentRecords.firstValues(connection, partitions());
        }
        return firstValues;
    }

    /** Returns the readable samples as maps, lists and scalars; none for raw content. */
    List<Object> decoded(RecordPart part, Shape shape) {
        return decoded(part, shape, samples(part));
    }

    List<Object> decoded(RecordPart part, Shape shape, List<Sample> samples) {
        if (shape.format() == Format.RAW) {
            return List.of();
        }
        RowType row = new RowType(shape.columns(TopicTable.VALUE));
        ContentDecoder decoder = new ContentDecoder(shape.encoding(row.getFieldNames(), Map.of()),
                new ContentDecoder.Target(row, List.of(), null, false), subject(part), part);
        return samples.stream().flatMap(sample -> decoded(decoder, sample).stream()).toList();
    }

    private static Optional<Object> decoded(ContentDecoder decoder, Sample sample) {
        try {
            return Optional.ofNullable(decoder.plain(sample.bytes(), sample.schemaHeader()));
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }

    /** Returns the reason for each sample that does not fit the table. */
    List<String> misfits(RecordPart part, TopicTable table) {
        RowType row = TopicTable.rowType(table.storedColumns());
        ContentDecoder decoder = RowDecoder.decoder(table.layout(), part, row, List.of(), connection);
        List<String> reasons = new ArrayList<>();
        for (Sample sample : samples(part)) {
            try {
                decoder.decode(sample.bytes(), sample.schemaHeader(), new GenericRowData(row.getFieldCount()));
            } catch (UnreadableException e) {
                reasons.add(e.getMessage());
            }
        }
        return reasons;
    }

    TableProblem invalid(String clause) {
        return new TableProblem("The corrections of table " + topic() + " are not valid: " + clause + ".");
    }
}
