package org.milena.schema.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.milena.schema.format.InlineTags.Entity;
import org.milena.schema.format.InlineTags.Visitor;

/** Visits the messages and fields of a Protobuf file, for {@link InlineTags}. A path does not include the package. */
final class ProtoTags {

    private final Visitor visitor;

    private ProtoTags(Visitor visitor) {
        this.visitor = visitor;
    }

    static String rewrite(ProtobufSchema schema, Visitor visitor) {
        FileDescriptorProto.Builder file = schema.model().toProto().toBuilder();
        ProtoTags tags = new ProtoTags(visitor);
        file.getMessageTypeBuilderList().forEach(message -> tags.message(message, ""));
        return schema.print(file.buildPartial(), false);
    }

    private void message(DescriptorProto.Builder message, String outer) {
        String path = JsonTrees.child(outer, message.getName());
        visit(new Entity(path, false), message.getOptions(), "confluent.message_meta")
                .ifPresent(option -> message.getOptionsBuilder().addUninterpretedOption(option));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            visit(new Entity(path + "." + field.getName(), true), field.getOptions(), "confluent.field_meta")
                    .ifPresent(option -> field.getOptionsBuilder().addUninterpretedOption(option));
        }
        message.getNestedTypeBuilderList().forEach(nested -> message(nested, path));
    }

    /** Returns an option with the added tags. Parsing merges it with an existing option of that name. */
    private Optional<UninterpretedOption> visit(Entity entity, Message options, String name) {
        List<String> added = visitor.visit(entity, ProtobufMeta.tags(options, name));
        if (added.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(UninterpretedOption.newBuilder()
                .addName(UninterpretedOption.NamePart.newBuilder().setNamePart(name).setIsExtension(true))
                .setAggregateValue(added.stream().map(ProtoOptions::quote).collect(Collectors.joining(", ", "{ tags: [", "] }"))).build());
    }
}
