package org.milena.sql.engine.catalog;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.ChangeEvents;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.ConnectWrapper;
import org.milena.sql.engine.format.CsvValues;
import org.milena.sql.engine.format.Encoding;
import org.milena.sql.engine.format.EventTime;
import org.milena.sql.engine.format.FieldPaths;
import org.milena.sql.engine.format.Format;
import org.milena.sql.engine.format.MixedField;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.engine.format.Shape.Sample;
import org.milena.sql.engine.format.Values;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Correction.Changelog;
import org.milena.sql.message.Correction.Csv;
import org.milena.sql.message.Correction.EpochUnit;
import org.milena.sql.message.Correction.KeyFormat;
import org.milena.sql.message.Correction.ValueFormat;
import org.milena.sql.message.Suggestion;
import org.milena.sql.message.Suggestion.Code;
import org.milena.sql.message.Warning;

/** Detects better ways to read a topic. Each is tried on the recent records, so that it is only offered if it would be accepted. */
final class Suggestions {

    private static final List<String> DELIMITERS = List.of("\t", ";", "|", ",");
    private static final int MAX_TIME_FIELDS = 3;
    private static final int MAX_DECIMALS = 100;
    private static final int MONEY_SCALE = 4;
    /** Without such a name, a number in the range of times is as likely an identifier. */
    private static final Pattern TIME_NAME = Pattern.compile("(?i:time|date|epoch|created|updated|(^|[._])(ts|at)($|_))|(At|Ts)$");

    private final CorrectedTopic current;
    private final TopicEvidence topic;
    private final Correction stored;
    private final List<Suggestion> found = new ArrayList<>();

    private Suggestions(CorrectedTopic current) {
        this.current = current;
        this.topic = current.evidence();
        this.stored = current.correction();
    }

    static List<Suggestion> of(CorrectedTopic current) {
        return new Suggestions(current).find();
    }

    static Optional<Warning> warning(TopicTable table) {
        Encoding value = table.layout().value();
        boolean events = value.fields().containsAll(List.of("op", "after", "source"));
        boolean wrapped = value.format() == Format.JSON && value.fields().equals(List.of("schema", "payload"));
        if (value.reading() != null || !events && !wrapped) {
            return Optional.empty();
        }
        return Optional.of(new Warning("TABLE_SUGGESTION", "The rows of " + table.topic() + " seem to be "
                + (events ? "Debezium's change events" : "Connect's wrappers of schema and payload")
                + ". To read the data inside them, apply the correction that the table suggests."));
    }

    private List<Suggestion> find() {
        current.otherTimeUnit().ifPresent(unit -> offer(Code.TIME_UNIT, "The event time " + current.timeField() + " seems to count " + name(unit)
                + ", but is read in another unit. Read it in " + name(unit) + ".", withTime(current.timeField(), unit)));
        Correction keyed = withKeyFormat();
        if (stored.valueFormat() == null && stored.changelog() == null) {
            valueFormats(keyed);
        }
        if (found.isEmpty()) { // Another format has other fields.
            if (!keyed.equals(stored)) {
                offer(Code.JSON_KEY, "The keys are JSON. Read their content, so that they equal other columns in joins and look-ups.", keyed);
            }
            if (stored.valueFormat() != null && stored.changelog() == null && ChangeEvents.describes(current.value())) {
                changeEvents(keyed);
            }
            decimals();
            eventTimes();
            mixedTypes();
        }
        return List.copyOf(found);
    }

    private Optional<CorrectedTopic> attempt(Correction correction) {
        try {
            CorrectedTopic corrected = new CorrectedTopic(topic, correction);
            corrected.check();
            return Optional.of(corrected);
        } catch (TableProblem e) {
            return Optional.empty();
        }
    }

    private void offer(Code code, String message, Correction correction) {
        attempt(correction).ifPresent(accepted -> found.add(new Suggestion(code, message, correction)));
    }

    private Correction withKeyFormat() {
        List<Sample> samples = topic.samples(RecordPart.KEY);
        if (stored.keyFormat() != null || samples.isEmpty() || current.key().format().schemaType() != null) {
            return stored;
        }
        if (ConnectWrapper.wraps(samples)) {
            return stored.withKey(KeyFormat.CONNECT_JSON, null);
        }
        List<Object> keys = current.key().type().equals(ColumnTypes.STRING)
                ? topic.decoded(RecordPart.KEY, new Shape(Format.JSON, ColumnTypes.STRING)) : List.of();
        if (keys.stream().filter(String.class::isInstance).count() == samples.size()) {
            return stored.withKey(KeyFormat.JSON, "STRING");
        }
        boolean numbers = stored.keyType() == null && keys.stream().filter(Long.class::isInstance).count() == samples.size();
        return numbers ? stored.withKey(KeyFormat.JSON, "BIGINT") : stored;
    }

    /** The members that name fields of the value do not apply to another format. */
    private static Correction withFormat(Correction correction, ValueFormat format, Csv dialect) {
        return correction.withValue(format, dialect, null).withDecimals(null).withTime(null, null, null, null);
    }

    private void valueFormats(Correction keyed) {
        List<Sample> samples = topic.samples(RecordPart.VALUE);
        if (current.value().format().schemaType() == null && ConnectWrapper.wraps(samples)) {
            Correction unwrapped = withFormat(keyed, ValueFormat.CONNECT_JSON, null);
            if (ChangeEvents.describes(ConnectWrapper.shape(samples))) {
                changeEvents(unwrapped);
            }
            offer(Code.CONNECT_JSON, "The records have Connect's schema and payload. Read the payload's fields as columns, with the schema's types.",
                    unwrapped);
        } else if (ChangeEvents.describes(current.value())) {
            changeEvents(keyed);
        } else if (current.value().format() == Format.RAW && current.value().type().equals(ColumnTypes.STRING)
                && topic.decoded(RecordPart.VALUE, new Shape(Format.JSON, ColumnTypes.STRING)).isEmpty()) {
            DELIMITERS.stream().filter(delimiter -> new CsvValues(new Csv(delimiter, false)).width(samples) > 1).findFirst()
                    .ifPresent(delimiter -> csv(keyed, delimiter));
        }
    }

    private void changeEvents(Correction base) {
        boolean schemaless = base.valueFormat() == null && current.value().format() == Format.JSON;
        offer(Code.DEBEZIUM, "The values are Debezium's change events. Read them as the captured table, with its updates and deletes."
                + (topic.compacted() ? "" : " The topic is not compacted, so new queries miss the rows whose events retention has deleted.")
                + (schemaless ? " Without a schema, dates stay numbers, and decimals in base64 stay text." : ""),
                withFormat(base, base.valueFormat(), null).withChangelog(Changelog.DEBEZIUM));
    }

    private void csv(Correction keyed, String delimiter) {
        Optional<CorrectedTopic> named = attempt(withFormat(keyed, ValueFormat.CSV, new Csv(delimiter, true)));
        if (named.filter(table -> CsvValues.isCertainHeader(table.value().columns(TopicTable.VALUE))).isEmpty()) {
            attempt(withFormat(keyed, ValueFormat.CSV, new Csv(delimiter, false)))
                    .ifPresent(table -> offerCsv(table, "The values look like CSV. Read their fields as numbered columns."));
        }
        named.ifPresent(table -> offerCsv(table, "The values look like CSV. Read their fields as columns, with the first record as the header."));
    }

    /** The columns are listed, because retention will delete the header. */
    private void offerCsv(CorrectedTopic table, String message) {
        offer(Code.CSV, message, table.correction().withValue(ValueFormat.CSV, table.correction().csv(), columnsOf(table.value())));
    }

    private static List<Correction.Column> columnsOf(Shape value) {
        return value.columns(TopicTable.VALUE).stream().map(field -> new Correction.Column(field.getName(), ColumnTypes.name(field.getType())))
                .toList();
    }

    private void mixedTypes() {
        List<MixedField> mixed = current.mixedFields();
        if (mixed.isEmpty()) {
            return;
        }
        Shape usual = current.value();
        for (MixedField each : mixed) {
            usual = usual.withType(each.field(), each.usualType());
        }
        offer(Code.MIXED_TYPES, MixedField.describe(mixed) + " Read the usual types instead. A record with another value is then unreadable.",
                stored.withValue(stored.valueFormat(), stored.csv(), columnsOf(usual)));
    }

    private void decimals() {
        List<Correction.Column> added = new ArrayList<>();
        current.value().fields(true).forEach((name, field) -> {
            if (added.size() < MAX_DECIMALS && !name.equals(current.timeField()) && !isKey(name)) {
                exactType(field).ifPresent(type -> added.add(new Correction.Column(name, ColumnTypes.name(type))));
            }
        });
        if (!added.isEmpty()) {
            String names = added.stream().map(column -> column.name() + " as " + column.type()).collect(Collectors.joining(", "));
            added.addAll(0, Objects.requireNonNullElse(stored.decimals(), List.of()));
            offer(Code.DECIMALS, "Read " + names + ", so that sums are exact. A record with more digits is then unreadable.",
                    stored.withDecimals(added));
        }
    }

    private Optional<LogicalType> exactType(Shape.Field field) {
        boolean text = current.value().format() == Format.JSON || current.value().format() == Format.JSON_SCHEMA;
        // A column of CSV is text only if its numbers are identifiers, or their points may group thousands.
        if (current.value().hasConnectTypes() || stored.valueFormat() == ValueFormat.CSV && field.type().is(LogicalTypeRoot.VARCHAR)
                || !field.type().isAnyOf(LogicalTypeRoot.DOUBLE, LogicalTypeRoot.VARCHAR, LogicalTypeRoot.ROW)) {
            return Optional.empty();
        }
        List<Object> values = FieldPaths.values(current.values(), field.path());
        List<BigDecimal> numbers = values.stream().map(Values::number).takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
        if (values.isEmpty() || numbers.size() < values.size()) {
            return Optional.empty();
        }
        int scale = numbers.stream().mapToInt(BigDecimal::scale).reduce(0, Math::max);
        boolean likely = switch (field.type().getTypeRoot()) {
            case DOUBLE -> text && scale <= MONEY_SCALE && EventTime.likelyUnit(values).isEmpty();
            case VARCHAR -> values.stream().allMatch(BigDecimal.class::isInstance)
                    || scale >= 2 && scale <= MONEY_SCALE && numbers.stream().allMatch(number -> number.scale() == scale);
            default -> !text || stored.changelog() != null;
        };
        return likely ? ColumnTypes.decimalFor(numbers) : Optional.empty();
    }

    private void eventTimes() {
        if (current.timeField() != null || current.table().upsert() || current.values().isEmpty()) {
            return;
        }
        current.value().fields(false).entrySet().stream().flatMap(field -> asTime(field.getKey(), field.getValue()).stream()).limit(MAX_TIME_FIELDS)
                .forEach(suggestion -> offer(suggestion.code(), suggestion.message(), suggestion.correction()));
    }

    private Optional<Suggestion> asTime(String name, Shape.Field field) {
        List<Object> values = FieldPaths.values(current.values(), field.path());
        EpochUnit unit = TIME_NAME.matcher(name).find() ? EventTime.likelyUnit(values).orElse(null) : null;
        if (values.size() != current.values().size() || unit == null && !values.stream().allMatch(EventTime::isTime)) {
            return Optional.empty();
        }
        boolean implied = unit == EpochUnit.MILLISECONDS && field.type().is(LogicalTypeRoot.BIGINT);
        return Optional.of(new Suggestion(Code.EVENT_TIME, "Use " + name + (unit == null ? "" : ", in " + name(unit) + " since 1970,")
                + " as the event time of windows and joins, instead of the record's timestamp."
                + (unit == null && field.type().is(LogicalTypeRoot.VARCHAR) ? " A time without an offset is in UTC, unless you set a zone." : ""),
                withTime(name, implied ? null : unit)));
    }

    private Correction withTime(String name, EpochUnit unit) {
        boolean column = stored.timePath() == null && !isKey(name) && current.table().layout().value().columns().contains(name);
        return stored.withTime(column ? name : null, column ? null : name, unit, stored.timeZone());
    }

    private boolean isKey(String name) {
        return current.table().layout().key().columns().contains(name);
    }

    private static String name(EpochUnit unit) {
        return unit.name().toLowerCase(Locale.ROOT);
    }
}
