package org.milena.web.connect;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A key of a plugin's config definition, with the result of validating its value.
 *
 * @param type         a name of Kafka's {@code ConfigDef.Type}
 * @param defaultValue empty if it has none
 * @param group        empty if it has none
 * @param visible      false if the plugin says that the key does not apply with the other values
 */
public record ConfigKey(String name, String type, boolean required, boolean important, String defaultValue, String documentation, String group,
        boolean visible, List<String> recommended, List<String> errors) {

    /** Definitions are written for Kafka's HTML manual. Other text in angle brackets, such as {@code <topic>}, is a placeholder. */
    private static final Pattern INLINE_TAG = Pattern.compile("(?i)</?(code|b|i|em|strong|tt|a)(\\s[^<>]*)?>");
    private static final Pattern BLOCK_TAG = Pattern.compile("(?i)</?(p|br|ul|ol|li|pre)\\s*/?>");

    /** Connect reports an error of a key without a definition, such as a client override, with the value alone. */
    static ConfigKey of(JsonObject definition, JsonObject value) {
        String documentation = INLINE_TAG.matcher(Fields.text(definition, "documentation")).replaceAll("");
        documentation = BLOCK_TAG.matcher(documentation).replaceAll(" ").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&").strip();
        return new ConfigKey(definition.getString("name", Fields.text(value, "name")), definition.getString("type", "STRING"),
                definition.getBoolean("required", false), Fields.text(definition, "importance").equals("HIGH"),
                Fields.text(definition, "default_value"), documentation, Fields.text(definition, "group"), value.getBoolean("visible", true),
                Fields.strings(value, "recommended_values"), withoutFollowUps(Fields.strings(value, "errors")));
    }

    /** Kafka takes a value that it cannot parse for null, and then also reports that null is invalid. */
    private static List<String> withoutFollowUps(List<String> errors) {
        List<String> causes = errors.stream().filter(error -> !error.startsWith("Invalid value null for configuration ")).toList();
        return causes.isEmpty() ? errors : causes;
    }

    /** A key that the plugin does not define. */
    public static ConfigKey undefined(String name) {
        return new ConfigKey(name, "STRING", false, false, "", "", "", true, List.of(), List.of());
    }

    public ConfigKey withErrors(List<String> messages) {
        return new ConfigKey(name, type, required, important, defaultValue, documentation, group, visible, recommended, messages);
    }
}
