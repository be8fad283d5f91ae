package org.milena.connect.security;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Masks everything that is not known to be harmless. {@link Secrets} masks only what it recognizes, which suffices for a connector's managers. */
final class HarmlessValues {

    private static final Pattern KEY = Pattern.compile("name|connector\\.class|task\\.class|topics?|topics\\.regex|topic\\.prefix"
            + "|(key|value|header)\\.converter|transforms|predicates|(transforms|predicates)\\.[^.]+\\.type|transforms\\.[^.]+\\.predicate"
            + "|errors\\.tolerance|errors\\.deadletterqueue\\.topic\\.name|consumer\\.override\\.(group\\.id|auto\\.offset\\.reset|isolation\\.level)"
            + "|exactly\\.once\\.support|transaction\\.boundary|config\\.action\\.reload");
    private static final Pattern QUANTITY_KEY = Pattern.compile(".*\\.(max|ms|seconds|timeout|size|bytes|records|retries|partitions|factor)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}");
    /** A cause follows a stack frame, which tells it from a line of a message. */
    private static final Pattern EXCEPTION = Pattern.compile("(?m)(?:\\A|^\\t.*\\RCaused by: )([\\w.$]{1,200}(?:Exception|Error))(?=:|$)");

    private HarmlessValues() {
    }

    /** @param value as {@link Secrets} has masked it */
    static String mask(String key, String value) {
        boolean harmless = value == null || value.isEmpty() || value.equals("true") || value.equals("false") || KEY.matcher(key).matches()
                || QUANTITY_KEY.matcher(key).matches() && NUMBER.matcher(value).matches();
        return harmless ? value : Secrets.MASK;
    }

    static Map<String, String> mask(Map<String, String> config) {
        Map<String, String> masked = new LinkedHashMap<>(config);
        masked.replaceAll(HarmlessValues::mask);
        return masked;
    }

    /** Only the types of the exceptions, because a message may quote a record or a secret. Null stays null. */
    static String trace(String trace) {
        if (trace == null) {
            return null;
        }
        String types = EXCEPTION.matcher(trace).results().map(found -> found.group(1)).collect(Collectors.joining("\nCaused by: "));
        return (types.isEmpty() ? "" : types + ": ") + "Only the connector's creator and administrators see the details.";
    }
}
