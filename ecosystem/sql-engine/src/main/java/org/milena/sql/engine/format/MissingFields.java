package org.milena.sql.engine.format;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.sql.engine.format.Shape.Sample;

/**
 * The columns that some of a topic's keys or values lack, because they were written with another schema.
 *
 * @param renamed those of the columns whose records have other fields instead
 * @param instead those other fields
 */
public record MissingFields(Set<String> columns, Set<String> renamed, Set<String> instead) {

    private static final int MAX_SCHEMAS = 50;

    public static MissingFields none() {
        return new MissingFields(new TreeSet<>(),new TreeSet<>(), new TreeSet<>());
    }

    /**
     * Compares the table's schemas with those of the samples, and with the subject's versions between them.
     *
     * @param samples the topic's oldest and newest keys or values
     */
    public static MissingFields ofSchemas(Subject subject, Optional<Registered> latest, Shape table, List<Sample> samples) {
        Set<SchemaId> ids = samples.stream().map(sample -> SchemaFrame.of(sample.schemaHeader(), sample.bytes())).filter(Objects::nonNull)
                .map(SchemaFrame::id).distinct().limit(MAX_SCHEMAS).collect(Collectors.toSet());
        table.recordTypes().forEach(type -> ids.remove(type.schema()));
        List<Registered> writers = new ArrayList<>();
        ids.forEach(id -> readable(() -> subject.schema(id)).ifPresent(writers::add));
        latest.ifPresent(newest -> writers.addAll(versionsSince(subject, newest, writers)));

        MissingFields found = none();
        boolean events = Reading.orPlain(table.reading()).changeEvents();
        for (RecordType type : writers.isEmpty() ? List.<RecordType>of() : table.recordTypes()) {
            subject.schema(type.schema()).ifPresent(reader -> writers.stream()
                    .filter(writer -> isVersionOf(writer, reader, table.recordTypes().size() == 1))
                    .map(writer -> FieldChanges.between(writer, reader, type.name()))
                    .forEach(changes -> found.add(changes.missing(events), changes.ignored(events))));
        }
        return found;
    }

    /** Returns the versions after the oldest one that a sample has. */
    private static List<Registered> versionsSince(Subject subject, Registered latest, List<Registered> sampled) {
        Set<Integer> unseen = sampled.stream().map(Registered::id).collect(Collectors.toSet());
        unseen.remove(latest.id());
        List<Registered> versions = new ArrayList<>();
        int newest = latest.source().entry().version();
        for (int back = 1; back < Math.min(newest, MAX_SCHEMAS) && !unseen.isEmpty(); back++) {
            int version = newest - back;
            readable(() -> subject.version(version)).filter(schema -> !unseen.remove(schema.id())).ifPresent(versions::add);
        }
        return versions;
    }

    /** A record whose schema cannot be used is unreadable, which a query reports itself. */
    private static Optional<Registered> readable(Supplier<Optional<Registered>> request) {
        try {
            return request.get();
        } catch (RegistryClientException e) {
            if (e.kind() == RegistryClientException.Kind.FORBIDDEN || e.kind() == RegistryClientException.Kind.REFUSED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isVersionOf(Registered writer, Registered reader, boolean onlyType) {
        if (writer.parsed().type() != reader.parsed().type()) {
            return false;
        }
        return switch (writer.parsed().type()) {
            case AVRO -> Objects.equals(simpleName(writer), simpleName(reader)) || reader.aliases().contains(writer.typeName());
            case JSON -> onlyType || Objects.equals(writer.typeName(), reader.typeName());
            case PROTOBUF -> true; // Messages are compared by name.
        };
    }

    private static String simpleName(Registered avro) {
        String name = avro.typeName();
        return name == null ? null : name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Compares JSON without a registered schema with its newest sample. It suits writers that omit no field, such as Connect's JsonConverter.
     *
     * @param decoded oldest first
     */
    public static MissingFields ofJson(Shape table, List<Object> decoded) {
        List<Set<String>> rows = FieldPaths.values(decoded, Reading.orPlain(table.reading()).changeEvents() ? List.of(ChangeEvents.AFTER) : List.of())
                .stream().filter(Map.class::isInstance)
                .map(row -> ((Map<?, ?>) row).keySet().stream().map(Object::toString).collect(Collectors.toSet())).toList();
        MissingFields found = none();
        for (Set<String> older : new HashSet<>(rows)) {
            Set<String> newest = rows.get(rows.size() - 1);
            found.add(Sets.difference(newest, older), Sets.difference(older, newest));
        }
        return found;
    }

    private void add(Collection<String> missing, Collection<String> ignored) {
        columns.addAll(missing);
        if (!missing.isEmpty() && !ignored.isEmpty()) {
            renamed.addAll(missing);
            instead.addAll(ignored);
        }
    }
}
