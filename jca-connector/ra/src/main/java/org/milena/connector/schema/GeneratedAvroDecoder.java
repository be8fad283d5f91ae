package org.milena.connector.schema;

import java.io.ByteArrayOutputStream;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.avro.AvroInput;
import org.milena.schema.avro.AvroMatcher;
import org.milena.schema.avro.AvroTranscoder;
import org.milena.schema.avro.AvroType;
import org.milena.schema.avro.AvroValidator;
import org.milena.schema.client.RegistryEntry;
import org.milena.schema.client.ResolvedSchema;

/**
 * Reads Avro into the generated class that has the written record's name. Avro's own resolution ignores that name and all logical types, so data of
 * another version is first rewritten in the class's schema.
 */
final class GeneratedAvroDecoder implements SchemaReader.Decoder {

    private static final System.Logger LOG = System.getLogger(GeneratedAvroDecoder.class.getName());

    private final Library avro;
    private final BiPredicate<RegistryEntry, String> acceptsOtherName;
    private final Object decoders;
    private final Map<String, Target> targets = new LinkedHashMap<>();
    /** The union of the classes' schemas. */
    private final AvroType accepted;
    private final List<AvroTrust> trusts = new ArrayList<>();

    /** A class with its schema, its datum reader, and the encoded defaults that have been needed. */
    private record Target(Class<?> type, Object schema, Object reader, Map<AvroType.Field, byte[]> defaults) {
    }

    GeneratedAvroDecoder(Library avro, List<Class<?>> types, BiPredicate<RegistryEntry, String> acceptsOtherName) {
        this.avro = avro;
        this.acceptsOtherName = acceptsOtherName;
        this.decoders = avro.call(avro.type("org.apache.avro.io.DecoderFactory"), "get");
        List<Object> schemas = types.stream()
                .map(type -> avro.call(avro.create("org.apache.avro.specific.SpecificData", type.getClassLoader()), "getSchema", type)).toList();
        this.accepted = AvroType.of(avro.call(avro.type("org.apache.avro.Schema"), "createUnion", schemas));
        try {
            for (int i = 0; i < types.size(); i++) {
                Optional.ofNullable(AvroTrust.grant(avro, types.get(i), schemas.get(i))).ifPresent(trusts::add);
                Object reader = avro.create("org.apache.avro.specific.SpecificDatumReader", types.get(i));
                targets.put(accepted.branches().get(i).name(), new Target(types.get(i), schemas.get(i), reader, new IdentityHashMap<>()));
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public SchemaReader.PayloadReader forWriter(ResolvedSchema writer, String subject) throws InvalidSchemaException {
        Object schema = new AvroParser(avro).parse(writer, true);
        AvroType declared = AvroType.of(schema);
        Target same = targets.get(declared.name());
        if (same != null && same.schema().equals(schema)) {
            return frame -> {
                AvroValidator.validate(declared, frame.bytes(), frame.from(), false);
                return read(same, frame.bytes(), frame.from());
            };
        }
        AvroMatcher matcher = new AvroMatcher();
        for (AvroType written : declared.branches()) {
            AvroType wanted = matcher.branch(declared, written, accepted);
            if (wanted != null && AvroMatcher.differInNamespace(written, wanted)) {
                LOG.log(Level.WARNING, "Records of the Avro type " + written + " are read as " + wanted + ", because Avro treats a changed"
                        + " namespace as compatible. If it is another type, list its class in keyType or valueType too; otherwise add an alias");
            }
        }
        List<AvroType> renamed = declared.branches().stream().filter(written -> differsOnlyInName(declared, written, matcher)).toList();
        List<AvroType> admitted = !renamed.isEmpty() && acceptsOtherName.test(writer.entry(), subject) ? renamed : List.of();
        admitted.forEach(written -> LOG.log(Level.WARNING, "Records of the Avro type " + written + " are read as " + accepted.branches().get(0)
                + ", because their fields match. If it is another type, set matchAvroName=true; otherwise add an alias"));
        return frame -> resolve(declared, admitted, matcher, new AvroInput(frame.bytes(), frame.from()));
    }

    /** Without a field in common, the class would get nothing but its defaults. */
    private boolean differsOnlyInName(AvroType declared, AvroType written, AvroMatcher matcher) {
        if (targets.size() > 1 || written.kind() != AvroType.Kind.RECORD || matcher.branch(declared, written, accepted) != null) {
            return false;
        }
        return Arrays.stream(matcher.fields(written, accepted.branches().get(0))).anyMatch(Objects::nonNull);
    }

    /** @param admitted the written types that the only class receives despite their names */
    private Object resolve(AvroType declared, List<AvroType> admitted, AvroMatcher matcher, AvroInput in) throws InvalidPayloadException {
        AvroType written = in.readBranch(declared);
        if (written.kind() == AvroType.Kind.NULL) {
            in.requireEnd();
            return null;
        }
        AvroType wanted = admitted.contains(written) ? accepted.branches().get(0) : matcher.branch(declared, written, accepted);
        if (wanted == null) {
            throw new InvalidPayloadException("it is a " + written + ", not a " + accepted + ". List its class in keyType or valueType, or add an"
                    + " alias if the type was renamed. With matchAvroName=false, a single class receives any record whose fields match");
        }
        Target target = targets.get(wanted.name());
        Function<AvroType.Field, byte[]> defaults = field -> target.defaults().computeIfAbsent(field, unknown -> encodeDefault(target, field));
        return read(target, new AvroTranscoder(in, matcher, defaults).transcode(written, wanted), 0);
    }

    private Object read(Target target, byte[] bytes, int from) {
        Object value = avro.call(target.reader(), "read", null, avro.call(decoders, "binaryDecoder", bytes, from, bytes.length - from, null));
        if (!target.type().isInstance(value)) {
            throw new IllegalArgumentException("The Avro data is a " + value.getClass().getName() + ", not a " + target.type().getName());
        }
        return value;
    }

    /** Returns null if the field has no default. */
    private byte[] encodeDefault(Target target, AvroType.Field field) {
        if (avro.call(field.source(), "defaultVal") == null) {
            return null;
        }
        Object model = avro.call(target.reader(), "getData");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Object encoder = avro.call(avro.call(avro.type("org.apache.avro.io.EncoderFactory"), "get"), "directBinaryEncoder", out, null);
        Object writer = avro.call(model, "createDatumWriter", avro.call(field.source(), "schema"));
        avro.call(writer, "write", avro.call(model, "getDefaultValue", field.source()), encoder);
        return out.toByteArray();
    }

    @Override
    public void close() {
        trusts.forEach(AvroTrust::close);
    }
}
