package org.milena.sql.engine.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.avro.AvroMatcher;
import org.milena.schema.avro.AvroType;
import org.milena.schema.format.SchemaModels;

/**
 * The fields in which a writer's schema differs from a table's. They are matched as {@link PayloadReader} matches them, so a field with an Avro alias
 * or with its Protobuf number is no difference. It does not change after {@link #between}.
 */
final class FieldChanges {

    static final FieldChanges NONE = new FieldChanges(false);

    /** The step of a path from an array or a map to its elements. */
    private static final String ELEMENTS = "*";

    /** Whether the writer's schema was registered later. */
    private final boolean newer;
    /** The table's fields that the writer lacks. */
    private final List<List<String>> missing = new ArrayList<>();
    /** The writer's fields that the table lacks. */
    private final List<List<String>> ignored = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();
    /** The pairs of structures that are being compared, since a type can contain itself. */
    private final Set<List<Object>> enclosing = new HashSet<>();
    private int structures;

    /** A field of the writer, and those of its values that the table's schema cannot tell from another one. */
    private record Loss(List<String> path, Predicate<Object> isLost) {
    }

    /** The paths of one place in both schemas. */
    private record Place(List<String> written, List<String> read) {

        static final Place ROOT = new Place(List.of(), List.of());

        Place field(String writtenName, String readName) {
            return new Place(append(written, writtenName), append(read, readName));
        }

        Place elements() {
            return field(ELEMENTS, ELEMENTS);
        }
    }

    private FieldChanges(boolean newer) {
        this.newer = newer;
    }

    /**
     * Compares two schemas of one format.
     *
     * @param message the Protobuf message; the other formats ignore it
     */
    static FieldChanges between(Registered writer, Registered table, String message) {
        if (writer == table) {
            return NONE;
        }
        FieldChanges changes = new FieldChanges(writer.id() > table.id());
        switch (writer.parsed().type()) {
            case AVRO -> changes.avro(AvroType.of(SchemaModels.avro(writer.parsed())), AvroType.of(SchemaModels.avro(table.parsed())), Place.ROOT,
                    new AvroMatcher());
            case PROTOBUF -> writer.message(message)
                    .ifPresent(from -> table.message(message).ifPresent(to -> changes.protobuf(from, to, Place.ROOT)));
            case JSON -> changes.json(writer.sqlType(null), table.sqlType(null), List.of());
        }
        return changes;
    }

    private void avro(AvroType writer, AvroType table, Place place, AvroMatcher matcher) {
        for (AvroType from : writer.branches()) {
            AvroType to = matcher.nestedBranch(writer, from, table);
            if (to == null || to.kind() != from.kind()) {
                continue;
            }
            if (from.kind() == AvroType.Kind.RECORD) {
                structure(from, to, () -> avroFields(from, to, place, matcher));
            } else if (from.element() != null) {
                avro(from.element(), to.element(), place.elements(), matcher);
            } else if (from.symbols().stream().anyMatch(symbol -> becomesDefault(symbol, to))) {
                losses.add(new Loss(place.written(), value -> value instanceof String symbol && becomesDefault(symbol, to)));
            }
        }
    }

    private static boolean becomesDefault(String symbol, AvroType enumeration) {
        return enumeration.indexOf(symbol) < 0 && enumeration.symbolFor(symbol) != null;
    }

    private void avroFields(AvroType from, AvroType to, Place place, AvroMatcher matcher) {
        AvroType.Field[] targets = matcher.fields(from, to);
        Set<String> filled = new HashSet<>();
        for (int i = 0; i < targets.length; i++) {
            AvroType.Field field = from.fields().get(i);
            if (targets[i] == null) {
                Object declared = ((Schema.Field) field.source()).defaultVal();
                ignore(append(place.written(), field.name()), declared == JsonProperties.NULL_VALUE ? null : declared);
            } else {
                filled.add(targets[i].name());
                avro(field.type(), targets[i].type(), place.field(field.name(), targets[i].name()), matcher);
            }
        }
        to.fields().stream().filter(field -> !filled.contains(field.name())).forEach(field -> missing.add(append(place.read(), field.name())));
    }

    private void protobuf(Descriptor from, Descriptor to, Place place) {
        structure(from, to, () -> {
            Set<FieldDescriptor> unread = new LinkedHashSet<>(from.getFields());
            for (FieldDescriptor target : to.getFields()) {
                FieldDescriptor field = ProtobufResolution.source(from, target);
                if (field == null) {
                    missing.add(append(place.read(), target.getName()));
                } else {
                    unread.remove(field);
                    protobufField(field, target, place.field(field.getName(), target.getName()));
                }
            }
            unread.forEach(field -> ignore(append(place.written(), field.getName()), ProtobufResolution.absent(field)));
        });
    }

    private void protobufField(FieldDescriptor from, FieldDescriptor to, Place place) {
        if (from.isMapField() && to.isMapField()) {
            protobufField(from.getMessageType().findFieldByNumber(2), to.getMessageType().findFieldByNumber(2), place.elements());
        } else if (from.getJavaType() == JavaType.MESSAGE && to.getJavaType() == JavaType.MESSAGE) {
            protobuf(from.getMessageType(), to.getMessageType(), from.isRepeated() ? place.elements() : place);
        }
    }

    /** JSON is decoded with all its members, so nothing is lost before it is converted to columns. */
    private void json(LogicalType writer, LogicalType table, List<String> path) {
        if (writer instanceof RowType from && table instanceof RowType to) {
            for (RowType.RowField field : to.getFields()) {
                int position = from.getFieldIndex(field.getName());
                if (position < 0) {
                    missing.add(append(path, field.getName()));
                } else {
                    json(from.getTypeAt(position), field.getType(), append(path, field.getName()));
                }
            }
            from.getFieldNames().stream().filter(name -> to.getFieldIndex(name) < 0).forEach(name -> ignored.add(append(path, name)));
        } else if (writer instanceof ArrayType from && table instanceof ArrayType to) {
            json(from.getElementType(), to.getElementType(), path);
        } else if (writer instanceof MapType from && table instanceof MapType to) {
            json(from.getValueType(), to.getValueType(), path);
        }
    }

    private void structure(Object from, Object to, Runnable comparison) {
        List<Object> pair = List.of(from, to);
        if (++structures <= ColumnTypes.MAX_TYPES && enclosing.add(pair)) {
            comparison.run();
            enclosing.remove(pair);
        }
    }

    /** @param absent the value that the field has in the records of a schema without it */
    private void ignore(List<String> path, Object absent) {
        ignored.add(path);
        losses.add(new Loss(path, value -> !isSameJson(value, absent)));
    }

    private static boolean isSameJson(Object one, Object other) {
        try {
            return Json.write(one).equals(Json.write(other));
        } catch (UnreadableException e) {
            return false;
        }
    }

    private static List<String> append(List<String> path, String step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }

    /** Returns the columns, and the fields within them, that the writer lacks. Of change events, only the row counts. */
    List<String> missing(boolean changeEvents) {
        return names(missing, changeEvents);
    }

    /** Returns the writer's fields that have no column. */
    List<String> ignored(boolean changeEvents) {
        return names(ignored, changeEvents);
    }

    /** Reports the {@link #missing} fields, unless the table's schema seems to have added them to the writer's. */
    void report(RecordWarnings warnings, boolean changeEvents) {
        boolean replaced = !ignored(changeEvents).isEmpty();
        if (replaced || newer) {
            RecordWarnings.Kind kind = replaced ? RecordWarnings.Kind.MISSING_FIELDS : RecordWarnings.Kind.REMOVED_FIELDS;
            missing(changeEvents).forEach(name -> warnings.report(kind, name));
        }
    }

    private static List<String> names(List<List<String>> paths, boolean changeEvents) {
        return paths.stream().filter(path -> !changeEvents || path.size() > 1 && path.get(0).equals(ChangeEvents.AFTER))
                .map(path -> name(path.subList(changeEvents ? 1 : 0, path.size()))).toList();
    }

    private static String name(List<String> path) {
        return path.stream().filter(step -> !step.equals(ELEMENTS)).collect(Collectors.joining("."));
    }

    boolean mayLoseValues() {
        return !losses.isEmpty();
    }

    /** Returns a field whose value the table's schema loses, in content that has the writer's names. */
    Optional<String> lostField(Object written) {
        return losses.stream().filter(loss -> isLost(written, loss, 0)).map(loss -> name(loss.path())).findFirst();
    }

    private static boolean isLost(Object value, Loss loss, int depth) {
        if (depth == loss.path().size()) {
            return loss.isLost().test(value);
        }
        String step = loss.path().get(depth);
        if (!step.equals(ELEMENTS)) {
            return value instanceof Map<?, ?> fields && fields.containsKey(step) && isLost(fields.get(step), loss, depth + 1);
        }
        Object all = value instanceof Map<?, ?> entries ? entries.values() : value;
        return all instanceof Collection<?> elements && elements.stream().anyMatch(element -> isLost(element, loss, depth + 1));
    }
}
