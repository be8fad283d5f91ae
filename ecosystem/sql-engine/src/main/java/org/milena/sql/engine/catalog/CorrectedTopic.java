package org.milena.sql.engine.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.EventTime;
import org.milena.sql.engine.format.FieldPaths;
import org.milena.sql.engine.format.MixedField;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.engine.format.Values;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Correction.EpochUnit;

/** A topic's table under one correction, together with the recent values as that correction reads them. It is used by one thread. */
final class CorrectedTopic {

    private final TopicEvidence topic;
    private final Correction correction;
    private final TableBuilder builder;
    private final TopicTable table;
    private List<Object> values;

    /** @throws TableProblem if the correction is not valid */
    CorrectedTopic(TopicEvidence topic, Correction correction) {
        this.topic = topic;
        this.correction = correction;
        this.builder = new TableBuilder(topic, correction);
        this.table = builder.build();
    }

    TopicEvidence evidence() {
        return topic;
    }

    Correction correction() {
        return correction;
    }

    TopicTable table() {
        return table;
    }

    Shape key() {
        return builder.key();
    }

    Shape value() {
        return builder.value();
    }

    List<Object> values() {
        if (values == null) {
            values = topic.decoded(RecordPart.VALUE, value());
        }
        return values;
    }

    /** Returns the inferred fields that a few values have made text. The columns of CSV count although they are listed, as its suggestion does. */
    List<MixedField> mixedFields() {
        boolean chosen = correction.columns() != null && correction.valueFormat() != Correction.ValueFormat.CSV;
        if (!table.inferred() || chosen || !value().hasFields()) {
            return List.of();
        }
        return MixedField.in(value(), values()).stream().filter(mixed -> !mixed.name().equals(timeField())).toList();
    }

    /** Returns the name of the field that the correction makes the event time, or null. */
    String timeField() {
        return correction.timePath() != null ? correction.timePath() : correction.timeColumn();
    }

    /** Returns the unit that the recent event times have, if the table reads them in another. */
    Optional<EpochUnit> otherTimeUnit() {
        Shape.Field ofValue = value().fields(false).get(timeField());
        Shape.Field field = ofValue != null ? ofValue : key().fields(false).get(timeField());
        if (field == null) {
            return Optional.empty();
        }
        List<Object> times = FieldPaths.values(ofValue != null ? values() : topic.decoded(RecordPart.KEY, key()), field.path());
        // A STRING field of mixed content reads its numbers as milliseconds, but digits in a text need a unit.
        int digits = Objects.requireNonNullElse(builder.timeDigits(field.type()), times.stream().anyMatch(Number.class::isInstance) ? 3 : -1);
        return EventTime.likelyUnit(times).filter(unit -> EventTime.digits(unit) != digits);
    }

    /** @throws TableProblem if the recent records contradict the correction */
    void check() {
        otherTimeUnit().map(unit -> unit.name().toLowerCase(Locale.ROOT)).ifPresent(unit -> {
            throw topic.invalid("the recent values of " + timeField() + " are plausible times only as " + unit + " since 1970. Set timeUnit to "
                    + unit);
        });
        if (correction.decimals() != null) {
            Map<String, Shape.Field> fields = value().fields(true);
            correction.decimals().forEach(decimal -> checkDecimal(decimal.name(), fields.get(decimal.name())));
        }
        if (correction.needsUpgradedCluster()) {
            for (RecordPart part : RecordPart.values()) {
                List<String> misfits = topic.misfits(part, table);
                if (2 * misfits.size() > topic.samples(part).size()) {
                    throw topic.invalid("most recent " + part + "s would be unreadable: " + misfits.get(misfits.size() - 1));
                }
            }
        }
    }

    private void checkDecimal(String name, Shape.Field field) {
        if (field == null) {
            throw topic.invalid("the value has no field " + name + " to read as a DECIMAL");
        }
        List<Object> found = FieldPaths.values(values(), field.path());
        if (2 * found.stream().filter(each -> Values.number(each).isEmpty()).count() > found.size()) {
            throw topic.invalid("the recent values of " + name + " are not numbers. A decimal in base64 has no scale without its schema: set the "
                    + "converter's decimal.format to NUMERIC, or its schemas.enable to true");
        }
    }
}
