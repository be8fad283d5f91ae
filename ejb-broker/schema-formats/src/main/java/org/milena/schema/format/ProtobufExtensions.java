package org.milena.schema.format;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Prints a Protobuf schema without its extension ranges, {@code extend} blocks and custom options. Confluent's own options stay. */
public final class ProtobufExtensions {

    private static final Set<String> DECLARATIONS = Set.of("extension", "extension_range");
    private static final String KEPT_OPTIONS = "confluent.";

    private ProtobufExtensions() {
    }

    /** Returns nothing if the Protobuf schema has none of them. */
    public static Optional<String> textWithout(ParsedSchema schema) {
        ProtobufSchema protobuf = (ProtobufSchema) schema;
        FileDescriptorProto stripped = (FileDescriptorProto) strip(protobuf.model().toProto());
        return Optional.of(protobuf.print(stripped, false)).filter(text -> !text.equals(schema.canonicalText()));
    }

    private static Message strip(Message declaration) {
        Message.Builder stripped = declaration.toBuilder();
        declaration.getAllFields().forEach((member, value) -> {
            if (isRemoved(member)) {
                stripped.clearField(member);
            } else if (!member.isExtension() && member.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                stripped.setField(member, value instanceof List<?> elements ? strip(elements) : strip((Message) value));
            }
        });
        return stripped.buildPartial();
    }

    private static List<Message> strip(List<?> declarations) {
        return declarations.stream().filter(each -> !isUndefinedCustomOption(each)).map(each -> strip((Message) each)).toList();
    }

    private static boolean isRemoved(FieldDescriptor member) {
        return member.isExtension() ? !member.getFullName().startsWith(KEPT_OPTIONS) : DECLARATIONS.contains(member.getName());
    }

    private static boolean isUndefinedCustomOption(Object declaration) {
        return declaration instanceof UninterpretedOption option && option.getName(0).getIsExtension()
                && !option.getName(0).getNamePart().startsWith(KEPT_OPTIONS);
    }
}
