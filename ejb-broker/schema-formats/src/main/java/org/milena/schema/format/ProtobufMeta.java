package org.milena.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The {@code params} of the options {@code confluent.field_meta} and {@code confluent.message_meta}, in which converters describe a type. */
public final class ProtobufMeta {

    private ProtobufMeta() {
    }

    public static Map<String, String> of(FieldDescriptor field) {
        return field.toProto().hasOptions() ? params(field.toProto().getOptions(), "confluent.field_meta") : Map.of();
    }

    public static Map<String, String> of(Descriptor message) {
        return params(message.toProto().getOptions(), "confluent.message_meta");
    }

    /** Returns the name of the Connect schema of a field's values, or an empty string. */
    public static String connectName(FieldDescriptor field) {
        return of(field).getOrDefault("connect.name", "");
    }

    /** Returns the value of either option as {@code .proto} text. */
    public static String text(Map<String, String> params) {
        return params.entrySet().stream()
                .map(entry -> "{ key: " + ProtoOptions.quote(entry.getKey()) + ", value: " + ProtoOptions.quote(entry.getValue()) + " }")
                .collect(Collectors.joining(", ", "{ params: [", "] }"));
    }

    /** Returns the {@code tags} of one of the two options. */
    static List<String> tags(Message options, String name) {
        List<String> tags = new ArrayList<>();
        options.getAllFields().forEach((option, value) -> {
            if (option.getFullName().equals(name) && member(value, "tags") instanceof List<?> entries) {
                entries.forEach(entry -> tags.add(entry.toString()));
            }
        });
        return tags;
    }

    private static Map<String, String> params(Message options, String name) {
        Map<String, String> params = new LinkedHashMap<>();
        options.getAllFields().forEach((option, value) -> {
            if (option.getFullName().equals(name) && member(value, "params") instanceof List<?> entries) {
                entries.forEach(entry -> params.putIfAbsent(String.valueOf(member(entry, "key")), String.valueOf(member(entry, "value"))));
            }
        });
        return params;
    }

    private static Object member(Object value, String name) {
        if (!(value instanceof Message message)) {
            return null;
        }
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return field == null ? null : message.getField(field);
    }
}
