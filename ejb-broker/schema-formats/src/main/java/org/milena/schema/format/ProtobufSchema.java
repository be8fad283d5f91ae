package org.milena.schema.format;

import com.google.common.primitives.Bytes;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.schema.Dependency;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.SchemaLimits;
import org.milena.schema.SchemaType;
import org.milena.schema.wire.MessageIndexes;

/** A Protobuf file. A payload starts with the {@link MessageIndexes}. */
final class ProtobufSchema implements ParsedSchema {

    private static final String FILE_NAME = "schema.proto";

    private final FileDescriptor file;
    private final String canonicalText;
    private final MessageIndexes indexes;
    private final Map<String, Descriptor> types = new HashMap<>();
    private final List<String> indexWarnings;

    private ProtobufSchema(FileDescriptor file, List<String> indexWarnings, Allowance nameLength) {
        this.file = file;
        this.indexWarnings = indexWarnings;
        this.canonicalText = print(file.toProto(), false, nameLength);
        this.indexes = MessageIndexes.of(file.toProto().toByteArray());
        file.getMessageTypes().forEach(type -> types.put(type.getFullName(), type));
        messages(file).forEach(type -> types.put(type.getFullName(), type));
    }

    static ProtobufSchema parse(String text, List<Dependency> dependencies, Allowance nameLength) throws InvalidSchemaException {
        return parse(text, dependencies, nameLength, ProtoText.Escapes.PROTOC);
    }

    static ProtobufSchema parse(String text, List<Dependency> dependencies, Allowance nameLength, ProtoText.Escapes escapes)
            throws InvalidSchemaException {
        try {
            ProtoFiles files = new ProtoFiles(dependencies, nameLength, escapes);
            FileDescriptor file = files.parse(FILE_NAME, text);
            return new ProtobufSchema(file, files.indexWarnings(), nameLength.renewed());
        } catch (IOException | DescriptorValidationException | RuntimeException e) { // Wire reports syntax errors as IllegalStateException
            throw new InvalidSchemaException("Invalid Protobuf schema: " + SchemaLimits.shorten(e.getMessage()), e);
        }
    }

    /** Prints this file, or a variant with the same types. */
    String print(FileDescriptorProto variant, boolean sorted) {
        return print(variant, sorted, Allowance.unlimited());
    }

    private String print(FileDescriptorProto variant, boolean sorted, Allowance nameLength) {
        ProtoNames names = new ProtoNames();
        names.add(file);
        return ProtoPrinter.print(variant, names, sorted, nameLength);
    }

    MessageIndexes indexes() {
        return indexes;
    }

    FileDescriptor model() {
        return file;
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        return print(file.toProto(), true);
    }

    @Override
    public String serializedText() {
        return Base64.getEncoder().encodeToString(file.toProto().toByteArray());
    }

    @Override
    public String prettyText() {
        return canonicalText;
    }

    @Override
    public List<String> messageNames() {
        return messages(file).stream().map(Descriptor::getFullName).toList();
    }

    /** Returns the declared messages, each before those nested in it. */
    static List<Descriptor> messages(FileDescriptor file) {
        List<Descriptor> messages = new ArrayList<>();
        collect(file.getMessageTypes(), messages);
        return messages;
    }

    private static void collect(List<Descriptor> types, List<Descriptor> messages) {
        for (Descriptor type : types) {
            if (!type.getOptions().getMapEntry()) {
                messages.add(type);
                collect(type.getNestedTypes(), messages);
            }
        }
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer) {
        return ProtoCompatibility.check(file, ((ProtobufSchema) writer).file);
    }

    @Override
    public List<String> warningsSince(ParsedSchema earlier) {
        List<String> warnings = new ArrayList<>(earlier instanceof ProtobufSchema other ? ProtoWarnings.between(other.file, file) : List.of());
        warnings.addAll(indexWarnings);
        return warnings;
    }

    @Override
    public List<String> ambiguities() {
        return indexWarnings;
    }

    @Override
    public void validate(ByteBuffer payload) throws InvalidPayloadException {
        ByteBuffer message = payload.duplicate();
        Descriptor type = types.get(indexes.read(message));
        ProtoValidator.validate(type, Payloads.copy(message), 0, Long.MAX_VALUE, false);
    }

    @Override
    public String messageName(byte[] bytes, int from) throws InvalidPayloadException {
        return indexes.read(ByteBuffer.wrap(bytes).position(from));
    }

    @Override
    public Object decode(byte[] bytes, int from) throws InvalidPayloadException {
        return ProtoValues.of(read(bytes, from, false));
    }

    DynamicMessage read(byte[] bytes, int from, boolean exactStrings) throws InvalidPayloadException {
        ByteBuffer message = ByteBuffer.wrap(bytes).position(from);
        Descriptor type = types.get(indexes.read(message));
        ProtoValidator.validate(type, bytes, message.position(), SchemaLimits.MAX_VALUES, exactStrings);
        try {
            return DynamicMessage.newBuilder(type).mergeFrom(bytes, message.position(), message.remaining()).buildPartial();
        } catch (IOException e) {
            throw new InvalidPayloadException(e.getMessage());
        }
    }

    byte[] write(Message message) throws InvalidPayloadException {
        return Bytes.concat(indexes.encode(message.getDescriptorForType().getFullName()), message.toByteArray());
    }

    private Descriptor firstMessage() throws InvalidPayloadException {
        if (file.getMessageTypes().isEmpty()) {
            throw new InvalidPayloadException("the schema defines no message");
        }
        return file.getMessageTypes().get(0);
    }

    @Override
    public byte[] encode(String json, String messageName) throws InvalidPayloadException {
        Descriptor type = messageName == null || messageName.isEmpty() ? firstMessage() : types.get(messageName);
        if (type == null) {
            throw new InvalidPayloadException("the schema has no message " + messageName + "; it has " + messageNames());
        }
        return write(ProtoMessages.of(type, JsonTrees.read(json), ""));
    }
}
