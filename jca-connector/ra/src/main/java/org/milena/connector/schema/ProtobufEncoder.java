package org.milena.connector.schema;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Writes a Protobuf message after its message indexes. They are positions in the registered descriptor, which includes the entry types of maps. */
final class ProtobufEncoder implements SchemaWriter.Encoder {

    private static final int MAX_VARINT_BYTES = 5;

    private final Library protobuf;
    private final Object message;
    private final Object descriptor;

    ProtobufEncoder(Library protobuf, Object message) {
        if (!protobuf.type("com.google.protobuf.Message").isInstance(message)) {
            throw new IllegalArgumentException(message.getClass().getName() + " is not a Protobuf message");
        }
        this.protobuf = protobuf;
        this.message = message;
        this.descriptor = protobuf.call(message, "getDescriptorForType");
    }

    @Override
    public Object schemaKey() {
        return protobuf.call(descriptor, "getFile");
    }

    @Override
    public SchemaWriter.Definition definition() {
        return definition(schemaKey());
    }

    private SchemaWriter.Definition definition(Object file) {
        List<SchemaWriter.Definition> imports = ((List<?>) protobuf.call(file, "getDependencies")).stream()
                .filter(each -> !isBuiltIn((String) protobuf.call(each, "getName"))).map(this::definition).toList();
        byte[] serialized = (byte[]) protobuf.call(protobuf.call(file, "toProto"), "toByteArray");
        return new SchemaWriter.Definition((String) protobuf.call(file, "getName"), Base64.getEncoder().encodeToString(serialized), imports);
    }

    private static boolean isBuiltIn(String file) {
        return Stream.of("google/protobuf/", "google/type/", "confluent/").anyMatch(file::startsWith);
    }

    @Override
    public void writeTo(ByteArrayOutputStream out) {
        Deque<Integer> indexes = new ArrayDeque<>();
        for (Object type = descriptor; type != null; type = protobuf.call(type, "getContainingType")) {
            indexes.addFirst((Integer) protobuf.call(type, "getIndex"));
        }
        if (indexes.size() == 1 && indexes.peek() == 0) { // the first message is written as an empty list
            indexes.clear();
        }
        ByteBuffer varints = ByteBuffer.allocate(MAX_VARINT_BYTES * (indexes.size() + 1));
        ByteUtils.writeVarint(indexes.size(), varints);
        indexes.forEach(index -> ByteUtils.writeVarint(index, varints));
        out.write(varints.array(), 0, varints.position());
        out.writeBytes((byte[]) protobuf.call(message, "toByteArray"));
    }
}
