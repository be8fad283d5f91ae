package org.milena.connector.schema;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.milena.schema.client.ResolvedSchema;
import org.milena.schema.wire.MessageIndexes;
import org.milena.schema.wire.RecordPart;

/** Reads Protobuf into the generated class of the message that the indexes name. Protobuf itself would parse any message as any other. */
final class ProtobufDecoder implements SchemaReader.Decoder {

    private final Library protobuf;
    private final Map<String, Class<?>> classes = new LinkedHashMap<>();

    ProtobufDecoder(Library protobuf, RecordPart part, List<Class<?>> types) {
        this.protobuf = protobuf;
        if (types.isEmpty() || !types.stream().allMatch(this::isGenerated)) {
            throw new IllegalArgumentException(part + "Format=protobuf needs " + part + "Type: the message classes that protoc has generated");
        }
        types.forEach(type -> classes.put((String) protobuf.call(protobuf.call(type, "getDescriptor"), "getFullName"), type));
    }

    private boolean isGenerated(Class<?> type) {
        return protobuf.type("com.google.protobuf.Message").isAssignableFrom(type)
                && Arrays.stream(type.getMethods()).anyMatch(method -> method.getName().equals("getDescriptor"));
    }

    @Override
    public SchemaReader.PayloadReader forWriter(ResolvedSchema writer, String subject) {
        byte[] file = Base64.getDecoder().decode(writer.text());
        MessageIndexes indexes = MessageIndexes.of(file);
        ProtobufNumbers numbers = new ProtobufNumbers(protobuf);
        numbers.add(file);
        // Older registries return a subject's version as text, whatever format is requested.
        writer.dependencies().stream().filter(imported -> imported.text().matches("[A-Za-z0-9+/=]+"))
                .forEach(imported -> numbers.add(Base64.getDecoder().decode(imported.text())));
        Map<String, String> conflicts = new HashMap<>();
        classes.forEach((name, type) -> numbers.conflict(name, type).ifPresent(reason -> conflicts.put(name, reason)));
        return frame -> {
            ByteBuffer payload = frame.payload();
            String written = indexes.read(payload);
            if (!classes.containsKey(written)) {
                throw new IllegalArgumentException("The Protobuf message is a " + written + ", not a " + String.join(" or ", classes.keySet()));
            }
            if (conflicts.containsKey(written)) {
                throw new IllegalArgumentException(conflicts.get(written));
            }
            return protobuf.call(classes.get(written), "parseFrom", payload);
        };
    }
}
