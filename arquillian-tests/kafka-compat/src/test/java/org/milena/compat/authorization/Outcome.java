package org.milena.compat.authorization;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/** What a response reveals about authorization: its errors, the resources that it names, and its authorized operations. */
final class Outcome {

    private static final Set<String> NAMES = Set.of("name", "topic", "topicName", "groupId", "key", "transactionalId", "resourceName", "user");

    /** Their entries differ between the two products, so only their presence counts. */
    private static final Set<String> OPAQUE = Set.of("configs", "brokers", "nodeEndpoints", "apiKeys", "supportedFeatures", "finalizedFeatures",
            "listeners", "activeProducers");

    private Outcome() {
    }

    static String of(Message response) {
        List<String> parts = new ArrayList<>();
        for (Field field : response.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                describe(field.getName(), read(field, response), parts);
            }
        }
        return "(" + String.join(" ", parts) + ")";
    }

    private static void describe(String name, Object value, List<String> parts) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith("errorcode")) {
            parts.add(Errors.forCode((Short) value).name());
        } else if (lower.endsWith("authorizedoperations")) {
            parts.add("operations=" + Integer.toHexString((Integer) value));
        } else if (NAMES.contains(name)) {
            parts.add("'" + value + "'");
        } else if (name.equals("topicId")) {
            parts.add(Uuid.ZERO_UUID.equals(value) ? "no-id" : "id");
        } else if (value instanceof Collection<?> entries && !entries.isEmpty()) {
            parts.add(name + (OPAQUE.contains(name) ? "" : entries.stream().filter(Message.class::isInstance).map(entry -> of((Message) entry))
                    .distinct().sorted().collect(Collectors.joining("", "[", "]"))));
        }
    }

    private static Object read(Field field, Message message) {
        try {
            field.setAccessible(true);
            return field.get(message);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
