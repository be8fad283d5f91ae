package org.milena.web.connect.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.web.connect.ConfigKey;
import org.milena.web.connect.ConfigText;
import org.milena.web.connect.ConnectTexts;

/** Arranges a plugin's config definition as a form: the required and important keys, then the plugin's groups, then undefined keys. */
public final class FormLayout {

    /** Plugins often declare a secret as a string, and nested client configs have no definition at all. */
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|passwd|pwd|passphrase|secret|token|credentials?([._-]?json)?"
            + "|jaas\\.config|user\\.info|authorization|keyfile|connection[._-]?string"
            + "|(private|api|access|secret|account|keystore|sas|encryption|license)[._-]?key)");
    private static final Pattern PROVIDER_REFERENCE = Pattern.compile("\\$\\{[^{}]+}");
    private static final Pattern CONVERTER_KEY = Pattern.compile("((?:key|value|header)\\.converter)(\\..*)?");
    private static final Set<String> FIXED = Set.of(ConfigText.NAME, ConfigText.CLASS);

    private FormLayout() {
    }

    /** The kind of input element. */
    public enum Input { TEXT, LINES, PASSWORD, BOOLEAN }

    /**
     * One input.
     *
     * @param value null if the key is not set, which differs from an empty value
     */
    public record Field(int id, ConfigKey key, Input input, String value) {

        public boolean isEmptyValue() {
            return "".equals(value);
        }

        /** The content of a text area. Browsers drop a line break that directly follows the start tag, so the value's own must come second. */
        public String lines() {
            return "\n" + value;
        }

        public String placeholder() {
            return isEmptyValue() ? ConnectTexts.of("form.empty") : input == Input.PASSWORD ? "" : key.defaultValue();
        }
    }

    /** Fields under one heading. */
    public record Group(String title, boolean main, List<Field> fields) {

        public boolean isOpen() {
            return main || fields.stream().anyMatch(field -> field.value() != null || !field.key().errors().isEmpty());
        }
    }

    /** Connect lists a key twice if both it and the plugin define it. */
    static Map<String, ConfigKey> byName(List<ConfigKey> keys) {
        Map<String, ConfigKey> merged = new LinkedHashMap<>();
        keys.forEach(key -> merged.merge(key.name(), key,
                (first, second) -> first.withErrors(Stream.concat(first.errors().stream(), second.errors().stream()).distinct().toList())));
        return merged;
    }

    /** @param key null if the plugin does not define it */
    static boolean isSecret(String name, ConfigKey key, String value) {
        String type = key == null ? "STRING" : key.type();
        return (type.equals("PASSWORD") || type.equals("STRING") && SECRET.matcher(name).matches()) && !PROVIDER_REFERENCE.matcher(value).matches();
    }

    /** @param config as it may be shown */
    static List<Group> of(Map<String, ConfigKey> keys, Map<String, String> config) {
        List<Field> main = new ArrayList<>();
        Map<String, List<Field>> groups = new LinkedHashMap<>();
        int id = 0;
        for (ConfigKey key : keys.values()) {
            String value = config.get(key.name());
            if (!FIXED.contains(key.name()) && (applies(key) || value != null || !key.errors().isEmpty())) {
                (isMain(key) ? main : groups.computeIfAbsent(title(key), any -> new ArrayList<>())).add(field(id++, key, value));
            }
        }
        for (String name : config.keySet()) {
            if (!FIXED.contains(name) && !keys.containsKey(name)) {
                groups.computeIfAbsent(ConnectTexts.of("form.undefined"), any -> new ArrayList<>())
                        .add(field(id++, ConfigKey.undefined(name), config.get(name)));
            }
        }
        main.sort(Comparator.comparing(field -> !field.key().required()));
        List<Group> all = new ArrayList<>(main.isEmpty() ? List.of() : List.of(new Group(ConnectTexts.of("form.main"), true, main)));
        groups.forEach((title, fields) -> all.add(new Group(title, false, fields)));
        return all;
    }

    /** A converter declares its {@code converter.type} as required, but the worker sets it. */
    private static boolean applies(ConfigKey key) {
        return key.visible() && !key.name().endsWith(".converter.converter.type");
    }

    private static String title(ConfigKey key) {
        Matcher converter = CONVERTER_KEY.matcher(key.name());
        return converter.matches() ? converter.group(1) : key.group().isBlank() ? ConnectTexts.of("form.ungrouped") : key.group();
    }

    /** The keys of a transformation or converter stay together. Kafka rates many rarely used keys for versions, TLS and SASL as important. */
    private static boolean isMain(ConfigKey key) {
        return (key.required() || key.important()) && !CONVERTER_KEY.matcher(key.name()).matches()
                && !key.name().matches("(transforms|predicates|ssl|sasl)\\..*|.*plugin\\.version");
    }

    private static Field field(int id, ConfigKey key, String value) {
        String text = value == null ? "" : value;
        Input input = isSecret(key.name(), key, text) ? Input.PASSWORD
                : text.contains("\n") || text.contains("\r") ? Input.LINES
                : key.type().equals("BOOLEAN") && (value == null || value.matches("true|false")) ? Input.BOOLEAN : Input.TEXT;
        return new Field(id, key, input, value);
    }
}
