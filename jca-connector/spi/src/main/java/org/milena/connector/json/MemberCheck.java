package org.milena.connector.json;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the members of a JSON object with the properties of its class. JSON-B ignores every member that it does not know, so it would turn any
 * object into an instance. Thread-safe.
 *
 * @param jackson returns what Jackson's annotations say about a class
 */
record MemberCheck(JsonMode mode, Function<Class<?>, JacksonMapping> jackson) {

    private static final int LISTED_NAMES = 8;
    private static final Pattern SEPARATORS = Pattern.compile("[-_. ]");
    private static final List<Envelope> ENVELOPES = List.of(
            new Envelope("Kafka Connect's envelope", List.of("schema", "payload"), true, List.of("schema", "payload"),
                    "Set schemas.enable=false on the converter, or declare a class with the property payload"),
            new Envelope("a structured CloudEvent", List.of("specversion", "id", "source", "type"), false,
                    List.of("specversion", "data", "data_base64"), "Declare a class with the property data, or send the event in binary mode"),
            new Envelope("a change event of Debezium", List.of("op", "source", "after"), false, List.of("op", "before", "after"),
                    "Declare a class with the property after, or apply the transformation ExtractNewRecordState"));

    /**
     * @param members those by which it is recognized
     * @param closed  whether it has no others
     * @param own     a class that knows one of these is meant for the envelope itself
     */
    private record Envelope(String name, List<String> members, boolean closed, List<String> own, String remedy) {

        boolean matches(JsonObject object) {
            return object.keySet().containsAll(members) && (!closed || object.size() == members.size());
        }
    }

    /** @throws JsonbException naming the member and the remedy */
    void check(JsonObject object, JsonClass mapping) {
        Set<String> known = mapping.knownNames();
        if (mode != JsonMode.LENIENT) {
            refuseEnvelope(object, known, mapping.type());
        }
        for (String name : object.keySet()) {
            if (!mapping.readable().containsKey(name) && !object.isNull(name)) {
                checkIgnored(name, object, mapping);
            }
        }
        checkAnnotations(object, mapping.type());
        if (mode == JsonMode.STRICT) {
            checkStrictly(object, mapping);
        } else if (mode == JsonMode.NORMAL && mapping.hasState()) {
            requireKnownMember(object, known, mapping.type());
        }
    }

    /** @throws JsonbException if Jackson's annotations give the value another meaning */
    void checkAnnotations(JsonValue value, Class<?> type) {
        for (JacksonMapping.Risk<JsonValue> risk : jackson.apply(type).reading()) {
            if (risk.applies().test(value)) {
                throw new JsonbException(JacksonMapping.refusal(type, risk.effect()));
            }
        }
    }

    /** Refuses a member that JSON-B would ignore, although it is meant for the class. */
    private void checkIgnored(String name, JsonObject object, JsonClass mapping) {
        String className = mapping.type().getName();
        JacksonMapping annotations = jackson.apply(mapping.type());
        boolean known = mapping.knownNames().contains(name);
        if (!known && (annotations.bindsAnyName() || annotations.boundNames().contains(name))) {
            throw new JsonbException("JSON-B would drop the member " + name + ", because it ignores Jackson's annotations of " + className + ". "
                    + CheckedJson.CHOICE);
        }
        if (mode == JsonMode.LENIENT && !annotations.annotated()) {
            return;
        }
        for (Map.Entry<String, JsonClass.Property> property : mapping.readable().entrySet()) {
            boolean meant = name.equals(property.getValue().writtenName()) || isRespelled(name, property.getKey());
            if (meant && !object.containsKey(property.getKey())) {
                throw new JsonbException("JSON-B would drop the member " + name + ", because " + className + " reads it as " + property.getKey()
                        + ". Name the field with @JsonbProperty, or set jsonMapper to a mapper with the producer's naming");
            }
        }
    }

    /** Whether the names differ only as those of two naming conventions do. */
    static boolean isRespelled(String one, String other) {
        return bare(one).equals(bare(other));
    }

    private static String bare(String name) {
        return SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private static void checkStrictly(JsonObject object, JsonClass mapping) {
        List<String> unknown = object.keySet().stream().filter(name -> !mapping.knownNames().contains(name)).toList();
        if (!unknown.isEmpty()) {
            throw new JsonbException("jsonMode is strict, and " + mapping.type().getName() + " has no property " + list(unknown));
        }
        List<String> missing = mapping.readable().entrySet().stream().filter(property -> !property.getValue().isOptional())
                .map(Map.Entry::getKey).filter(name -> !object.containsKey(name)).toList();
        if (!missing.isEmpty()) {
            throw new JsonbException("jsonMode is strict, and the JSON of " + mapping.type().getName() + " lacks " + list(missing)
                    + ". Declare a property that may be missing as an Optional");
        }
    }

    static void requireKnownMember(JsonObject object, Set<String> known, Class<?> type) {
        if (!object.isEmpty() && Collections.disjoint(known, object.keySet())) {
            throw new JsonbException("The JSON has the members " + list(object.keySet()) + ", of which " + type.getName() + " knows none. It has "
                    + (known.isEmpty() ? "no setter" : list(new TreeSet<>(known))) + ". If an empty instance is right, set jsonMode=lenient");
        }
    }

    /** A test that needs no parser. */
    static boolean mayBeEnvelope(String text) {
        return ENVELOPES.stream().anyMatch(envelope -> envelope.members().stream().allMatch(name -> text.contains('"' + name + '"')));
    }

    /** An envelope's own members, such as the id of a CloudEvent, must not be taken for those of its content. */
    static void refuseEnvelope(JsonObject object, Set<String> known, Class<?> type) {
        for (Envelope envelope : ENVELOPES) {
            if (envelope.matches(object) && Collections.disjoint(known, envelope.own())) {
                throw new JsonbException("The JSON is " + envelope.name() + ", not a " + type.getName() + ". " + envelope.remedy()
                        + ". If the class is right, set jsonMode=lenient");
            }
        }
    }

    static String list(Collection<String> names) {
        return names.stream().limit(LISTED_NAMES).collect(Collectors.joining(", ", "", names.size() > LISTED_NAMES ? " and more" : ""));
    }
}
