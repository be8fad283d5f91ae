package org.milena.registry.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.api.operation.Caller;
import org.milena.registry.Registry;
import org.milena.registry.RegistryEditor;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Contract;
import org.milena.registry.model.Reference;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaGuids;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SubjectNames;
import org.milena.schema.SchemaType;
import org.milena.schema.format.ProtobufIdentity.Sender;
import org.milena.schema.wire.SchemaId;

/** A request that has matched a route: its path variables, query parameters and body. An invalid one throws the error that clients expect. */
final class Call {

    /** What a Protobuf text with an extension or a custom option contains. Any other need not be parsed. */
    private static final Pattern EXTENSION = Pattern.compile("extend|extensions|[(]");

    private final Registry registry;
    private final Caller caller;
    private final Map<String, String> variables;
    private final Map<String, List<String>> parameters = new HashMap<>();
    private final String qualifier;
    private final boolean tolerant;
    private final String clientVersion;
    private final byte[] body;

    /** @param qualifier of the context in the URL, such as {@code :.eu:}; empty if there is none */
    Call(Registry registry, Request request, String qualifier, Map<String, String> variables, byte[] body) {
        this.registry = registry;
        this.caller = request.caller();
        this.variables = variables;
        this.qualifier = qualifier;
        this.tolerant = request.isTolerant();
        this.clientVersion = request.headers().apply("Confluent-Client-Version");
        this.body = body;
        for (String pair : request.rawQuery() == null ? new String[0] : request.rawQuery().split("&")) {
            String[] parts = pair.split("=", 2);
            parameters.computeIfAbsent(decode(parts[0]), name -> new ArrayList<>()).add(parts.length == 2 ? decode(parts[1]) : "");
        }
    }

    /** Reads the context of a URL, in which the colons and the dot are optional. */
    static String qualifier(String segment) {
        String name = segment.replaceFirst("^:?\\.?", "").replaceFirst(":$", "");
        if (name.contains(":")) {
            throw RegistryError.INVALID_SUBJECT.exception("The name of a context cannot contain a colon");
        }
        return ":." + name + ":";
    }

    /** In a path, a plus sign is itself. */
    static List<String> segments(String rawPath) {
        return Arrays.stream(rawPath.split("/")).filter(segment -> !segment.isEmpty()).map(segment -> decode(segment.replace("+", "%2B"))).toList();
    }

    private static String decode(String encoded) {
        try {
            String decoded = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
            if (decoded.indexOf('\uFFFD') < 0) {
                return decoded;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw RegistryError.BAD_REQUEST.exception("The URL is not percent-encoded UTF-8");
    }

    RegistryView view() {
        return registry.view(caller);
    }

    RegistryView viewOfId() {
        return registry.viewOfId(caller, id(), subjectOfId());
    }

    RegistryEditor editor() {
        return registry.editor(caller);
    }

    Registry.Status status() {
        return registry.status();
    }

    /** Whether the response may have members that old clients do not know. */
    boolean isTolerant() {
        return tolerant;
    }

    Sender sender() {
        return new Sender(flag("normalize"), clientVersion);
    }

    /** Null on a route without a subject. */
    String subject() {
        String subject = variables.get("subject");
        return subject == null ? null : stored(subject);
    }

    /** The subject or context of a config or mode; null for the default context. */
    String scope() {
        String scope = stored(variables.getOrDefault("subject", ""));
        return scope.isEmpty() ? null : scope;
    }

    /** Keeps an explicit default context, which prevents the search in other contexts. */
    String subjectOfId() {
        return qualified(withoutWildcard(parameter("subject")));
    }

    /** Without a prefix, a list covers the context in the URL, or else all contexts. */
    String subjectPrefix() {
        String prefix = parameter("subjectPrefix").isEmpty() ? SubjectNames.ALL_CONTEXTS : parameter("subjectPrefix");
        return stored(qualifier.isEmpty() ? prefix : withoutWildcard(prefix));
    }

    private String stored(String name) {
        return SubjectNames.qualify(SubjectNames.DEFAULT_CONTEXT, qualified(name));
    }

    private String qualified(String name) {
        return SubjectNames.isQualified(name) ? name : qualifier + name;
    }

    private static String withoutWildcard(String name) {
        return name.startsWith(SubjectNames.ALL_CONTEXTS) ? name.substring(SubjectNames.ALL_CONTEXTS.length()) : name;
    }

    /** Empty if the parameter is absent. */
    String parameter(String name) {
        return parameters(name).stream().findFirst().orElse("");
    }

    List<String> parameters(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    int version() {
        String text = variables.get("version");
        if (text.equals("latest") || text.equals("-1")) {
            return RegistryView.LATEST;
        }
        Integer number = number(text);
        if (number == null || number < 1) {
            throw RegistryError.INVALID_VERSION.exception("The specified version '" + text + "' is not a valid version id. Allowed values are "
                    + "between [1, 2^31-1] and the string \"latest\"");
        }
        return number;
    }

    SchemaId id() {
        String text = variables.getOrDefault("guid", variables.get("id"));
        return (variables.containsKey("guid") ? SchemaGuids.parse(text).map(SchemaId::of) : Optional.ofNullable(number(text)).map(SchemaId::of))
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("Schema " + text + " not found"));
    }

    /** Python's clients send {@code True} and {@code False}. */
    boolean flag(String name) {
        String value = parameter(name);
        if (!value.isEmpty() && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw RegistryError.BAD_REQUEST.exception("The parameter " + name + " must be true or false");
        }
        return value.equalsIgnoreCase("true");
    }

    /** The items that {@code offset} and {@code limit} select. */
    <T> Response page(Stream<T> items, BiConsumer<ArrayNode, T> add) {
        int limit = count("limit");
        ArrayNode array = SchemaJson.array();
        items.skip(Math.max(0, count("offset"))).limit(limit < 0 ? Long.MAX_VALUE : limit).forEachOrdered(item -> add.accept(array, item));
        return Response.of(array);
    }

    private int count(String name) {
        Integer count = parameter(name).isEmpty() ? Integer.valueOf(-1) : number(parameter(name));
        if (count == null) {
            throw RegistryError.BAD_REQUEST.exception("The parameter " + name + " must be a number");
        }
        return count;
    }

    /** A stored schema in the requested {@code format} and {@code referenceFormat}. */
    Schema formatted(Schema stored) {
        Schema schema = parameter("referenceFormat").equalsIgnoreCase("qualified") ? withQualifiedReferences(stored) : stored;
        String format = parameter("format");
        if (format.equals("serialized") && schema.type() == SchemaType.PROTOBUF) {
            return schema.withText(registry.parsed(stored).serializedText());
        }
        if (format.equals("ignore_extensions") && schema.type() == SchemaType.PROTOBUF && EXTENSION.matcher(schema.text()).find()) {
            return schema.withText(registry.withoutExtensions(stored).text());
        }
        if (format.equals("resolved") && schema.type() == SchemaType.AVRO && !schema.references().isEmpty()) {
            throw RegistryError.BAD_REQUEST.exception("format=resolved is not supported. Fetch the schema's references instead");
        }
        return schema;
    }

    /** Adds the records and fields that have one of the tags in {@code findTags}, where {@code *} stands for any. */
    ObjectNode withFoundTags(ObjectNode json, Schema stored) {
        List<String> wanted = parameters("findTags");
        if (wanted.isEmpty()) {
            return json;
        }
        registry.inlineTags(stored).forEach((entity, tags) -> {
            if (wanted.contains("*") || wanted.stream().anyMatch(tags::contains)) {
                ObjectNode found = json.withArrayProperty("schemaTags").addObject();
                found.putObject("schemaEntity").put("entityPath", entity.path()).put("entityType", entity.isField() ? "sr_field" : "sr_record");
                tags.forEach(found.putArray("tags")::add);
            }
        });
        return json;
    }

    static Schema withQualifiedReferences(Schema schema) {
        return schema.withReferences(schema.qualifiedReferences().stream()
                .map(each -> new Reference(each.name(), SubjectNames.seenFrom(schema.context(), each.subject()), each.version())).toList());
    }

    ObjectNode body() {
        return SchemaJson.parse(body);
    }

    /** The schema in a request's body. Its text is empty if the request only changes metadata or rules. */
    static Schema schema(ObjectNode body) {
        for (String member : List.of("schemaTagsToAdd", "schemaTagsToRemove")) {
            if (SchemaJson.isFilled(body.path(member)) && !body.get(member).equals(BooleanNode.FALSE)) {
                throw RegistryError.INVALID_SCHEMA.exception(member + " is not supported. Put the tags in the schema or in metadata.tags");
            }
        }
        Contract contract = Contract.requested(body.path("metadata"), body.path("ruleSet"));
        return SchemaJson.read(body.hasNonNull("schema") || contract.equals(Contract.NONE) ? body : body.put("schema", "")).withContract(contract);
    }

    private static Integer number(String text) {
        try {
            return Integer.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
