package org.milena.connector.schema;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Reads Protobuf into a generated class. Protobuf itself would parse any message as any other, so the message indexes after the schema id must name
 * the class's message. They are positions in the writer's descriptor, which includes the entry types of maps.
 */
final class ProtobufDecoder implements SchemaReader.Decoder {

    private static final List<Integer> FIRST_MESSAGE = List.of(0);
    private static final int MAX_DEPTH = 100;

    private final Library protobuf;
    private final Class<?> type;
    private final String expected;

    ProtobufDecoder(Library protobuf, String part, Class<?> type) {
        if (type == null || !protobuf.type("com.google.protobuf.Message").isAssignableFrom(type)) {
            throw new IllegalArgumentException(part + "Format=protobuf needs " + part + "Type: the message class that protoc has generated");
        }
        this.protobuf = protobuf;
        this.type = type;
        this.expected = (String) protobuf.call(protobuf.call(type, "getDescriptor"), "getFullName");
    }

    @Override
    public Function<ByteBuffer, Object> forWriter(RegistryClient.Schema writer) {
        Object file = protobuf.call(protobuf.type("com.google.protobuf.DescriptorProtos$FileDescriptorProto"), "parseFrom",
                (Object) Base64.getDecoder().decode(writer.text()));
        String packageName = (String) protobuf.call(file, "getPackage");
        Map<List<Integer>, String> names = new HashMap<>();
        collect((List<?>) protobuf.call(file, "getMessageTypeList"), packageName.isEmpty() ? "" : packageName + ".", List.of(), names);
        return payload -> {
            ByteBuffer afterIndexes = payload.duplicate();
            List<Integer> indexes = indexes(afterIndexes);
            boolean indexed = names.containsKey(indexes); // KafkaJS writes no indexes
            String written = names.get(indexed ? indexes : FIRST_MESSAGE);
            if (!expected.equals(written)) {
                throw new IllegalArgumentException("The Protobuf message is a " + written + ", not a " + expected);
            }
            return protobuf.call(type, "parseFrom", indexed ? afterIndexes : payload);
        };
    }

    private void collect(List<?> messages, String prefix, List<Integer> parent, Map<List<Integer>, String> names) {
        int index = 0;
        for (Object message : messages) {
            List<Integer> path = new ArrayList<>(parent);
            path.add(index++);
            String name = prefix + protobuf.call(message, "getName");
            names.put(path, name);
            collect((List<?>) protobuf.call(message, "getNestedTypeList"), name + ".", path, names);
        }
    }

    /** Returns an empty list if the bytes are not indexes. */
    private static List<Integer> indexes(ByteBuffer buffer) {
        try {
            int count = ByteUtils.readVarint(buffer);
            if (count == 0) {
                return FIRST_MESSAGE;
            }
            List<Integer> indexes = new ArrayList<>();
            while (count <= MAX_DEPTH && indexes.size() < count) {
                indexes.add(ByteUtils.readVarint(buffer));
            }
            return indexes;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return List.of();
        }
    }
}
