package org.milena.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.jms.JmsNames;

/**
 * The address settings that an application server had in Artemis, as {@code match:attribute=value,attribute=value;match:...}. A match applies to
 * the address {@code jms.queue.NAME} or {@code jms.topic.NAME}. For each attribute, the first match that has it counts. Immutable.
 */
final class JmsAddressSettings {

    static final String PROPERTY = "milena.jms.address.settings";

    private static final String DEAD_LETTER_ADDRESS = "dead-letter-address";
    private static final String EXPIRY_ADDRESS = "expiry-address";
    private static final String ATTEMPTS = "max-delivery-attempts";
    private static final String DELAY = "redelivery-delay";
    private static final String MAX_DELAY = "max-redelivery-delay";
    private static final String MULTIPLIER = "redelivery-multiplier";
    private static final List<String> ATTRIBUTES = List.of(DEAD_LETTER_ADDRESS, EXPIRY_ADDRESS, ATTEMPTS, DELAY, MAX_DELAY, MULTIPLIER);
    /** Artemis' maximum, as a multiple of the first delay. */
    private static final int DEFAULT_MAX_DELAY_FACTOR = 10;
    private static final Pattern TOKEN = Pattern.compile("\\.#|.");

    private record Setting(Pattern match, Map<String, String> attributes) {
    }

    private final List<Setting> settings = new ArrayList<>();

    /** @throws IllegalArgumentException naming the part that is wrong */
    JmsAddressSettings(String text) {
        for (String setting : text.split(";")) {
            if (!setting.isBlank()) {
                settings.add(parse(setting.strip()));
            }
        }
    }

    private static Setting parse(String setting) {
        String[] parts = setting.split(":", 2);
        Map<String, String> attributes = new HashMap<>();
        for (String attribute : parts[parts.length - 1].split(",")) {
            String[] pair = attribute.strip().split("=", 2);
            if (parts.length < 2 || pair.length < 2 || !ATTRIBUTES.contains(pair[0])) {
                throw new IllegalArgumentException(setting + " is not match:attribute=value,... with the attributes " + ATTRIBUTES);
            }
            attributes.put(pair[0], pair[1]);
        }
        defaults(attributes);
        return new Setting(wildcards(parts[0].strip()), attributes);
    }

    /** Words are separated by periods. {@code *} is one word, and {@code #} any number of them. */
    private static Pattern wildcards(String match) {
        return Pattern.compile(TOKEN.matcher(match).replaceAll(token -> Matcher.quoteReplacement(switch (token.group()) {
            case ".#" -> "(\\..*)?";
            case "#" -> ".*";
            case "*" -> "[^.]+";
            default -> Pattern.quote(token.group());
        })));
    }

    DestinationDefaults of(boolean queue, String jmsName) {
        String address = (queue ? "jms.queue." : "jms.topic.") + jmsName;
        Map<String, String> merged = new HashMap<>();
        settings.stream().filter(each -> each.match.matcher(address).matches()).forEach(each -> each.attributes.forEach(merged::putIfAbsent));
        return defaults(merged);
    }

    /** What each setting says by itself. */
    List<DestinationDefaults> all() {
        return settings.stream().map(each -> defaults(each.attributes)).toList();
    }

    /** The broker's backoff is constant or doubles, so every multiplier above 1 counts as 2. */
    private static DestinationDefaults defaults(Map<String, String> attributes) {
        double firstMs = number(attributes, DELAY, 0);
        double maxMs = number(attributes, MAX_DELAY, firstMs * DEFAULT_MAX_DELAY_FACTOR);
        int backoffMs = (int) Math.min(firstMs, maxMs);
        boolean grows = number(attributes, MULTIPLIER, 1) > 1;
        return new DestinationDefaults(topic(attributes, DEAD_LETTER_ADDRESS), topic(attributes, EXPIRY_ADDRESS),
                (int) number(attributes, ATTEMPTS, 0), backoffMs, grows && backoffMs > 0 ? (int) maxMs : backoffMs);
    }

    private static double number(Map<String, String> attributes, String name, double otherwise) {
        String value = attributes.get(name);
        if (value != null && !value.matches("\\d+(\\.\\d+)?")) {
            throw new IllegalArgumentException(name + " must be a number that is not negative, not " + value);
        }
        return value == null ? otherwise : Double.parseDouble(value);
    }

    private static String topic(Map<String, String> attributes, String name) {
        String queue = attributes.getOrDefault(name, "").replaceFirst("^jms\\.queue\\.", "");
        try {
            return queue.isEmpty() ? "" : JmsNames.topic(true, queue);
        } catch (InvalidTopicException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }
}
