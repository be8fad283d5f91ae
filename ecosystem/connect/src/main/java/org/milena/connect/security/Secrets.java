package org.milena.connect.security;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.runtime.SinkConnectorConfig;

/**
 * Masks the secrets of one kind of connector. A secret is the value of a config that the plugin declares as a password or whose name says so, or a
 * password within another value, such as a JDBC URL. A placeholder for a config provider is none.
 *
 * @param isPassword whether the plugin declares a config with the type PASSWORD
 */
record Secrets(Predicate<String> isPassword) {

    static final String MASK = "********";

    /** A shorter text occurs everywhere in a trace, where masking it would only reveal it. */
    private static final int SHORTEST_IN_TEXT = 3;
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(password|passwd|pwd|passphrase|secret|token|credentials?([._-]?json)?"
            + "|jaas\\.config|user\\.info|authorization|keyfile|connection[._-]?string"
            + "|(private|api|access|secret|account|keystore|sas|encryption|license)[._-]?key)$");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}:]*+:[^}]*+}");
    /** Each alternative has one group, the secret: in a URL's user info, a JDBC URL of Oracle, a quoted option, a parameter, an HTTP header. */
    private static final Pattern EMBEDDED = Pattern.compile("(?i)://[^/:@\\s]{0,256}+:([^/\\s]{1,512})@"
            + "|jdbc:oracle:\\w{1,10}+:[^/:@\\s]{1,256}+/([^@\\s]{1,512}+)@"
            + "|(?:password|passwd|pwd|secret|token|api[_-]?key)=(?:\"([^\"]++)\"|'([^']++)'|(\\{[^}]{1,512}+})|([^&;\\s\"']++))"
            + "|authorization: ?(?:basic|bearer) ([\\w.~+/=-]++)");

    /** For a plugin that this worker lacks or cannot load: any of its own configs may be a password. */
    static Secrets ofUnknownPlugin() {
        Set<String> ofConnect = SinkConnectorConfig.configDef().names();
        return new Secrets(key -> !ofConnect.contains(key));
    }

    boolean isSecret(String key) {
        return isPassword.test(key) || isSecretName(key);
    }

    static boolean isSecretName(String key) {
        return SECRET_KEY.matcher(key).find();
    }

    /** Without the configs that Milena has added. */
    Map<String, String> mask(Map<String, String> config) {
        Map<String, String> own = LoginInjection.removeFrom(config);
        Map<String, String> masked = new LinkedHashMap<>();
        config.forEach((key, value) -> {
            if (own.containsKey(key) && !key.equals(Creator.KEY)) {
                masked.put(key, mask(key, value));
            }
        });
        return masked;
    }

    String mask(String key, String value) {
        if (value == null || value.isEmpty() || isPlaceholder(value)) {
            return value;
        }
        return isSecret(key) ? MASK : maskEmbedded(value);
    }

    /** Whether the value has the mask where a secret belongs. Elsewhere, as in the replacement of a transformation, asterisks are ordinary text. */
    boolean hasMask(String key, String value) {
        return value != null && (isSecret(key) && value.equals(MASK)
                || EMBEDDED.matcher(value).results().anyMatch(found -> found.group(secretGroup(found)).equals(MASK)));
    }

    private static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).matches();
    }

    static List<String> placeholdersIn(String value) {
        return PLACEHOLDER.matcher(value).results().map(MatchResult::group).toList();
    }

    /** The secrets themselves, to be searched for in text. */
    Set<String> valuesIn(Map<String, String> config) {
        Set<String> values = new HashSet<>();
        config.forEach((key, value) -> {
            if (value != null) {
                if (isSecret(key)) {
                    values.add(value);
                }
                EMBEDDED.matcher(value).results().forEach(found -> values.add(found.group(secretGroup(found))));
            }
        });
        values.removeIf(value -> value.length() < SHORTEST_IN_TEXT || value.equals(MASK) || isPlaceholder(value));
        return values;
    }

    /** Masks each of the values where it is not part of a longer word, and whatever else looks like a password. Null stays null. */
    static String scrub(String text, Set<String> values) {
        if (text == null) {
            return null;
        }
        String scrubbed = text;
        for (String value : values.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList()) {
            if (scrubbed.contains(value)) {
                scrubbed = scrubbed.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})", MASK);
            }
        }
        return maskEmbedded(scrubbed);
    }

    private static String maskEmbedded(String text) {
        return EMBEDDED.matcher(text).replaceAll(found -> {
            int group = secretGroup(found);
            String secret = found.group(group);
            return Matcher.quoteReplacement(text.substring(found.start(), found.start(group)) + (isPlaceholder(secret) ? secret : MASK)
                    + text.substring(found.end(group), found.end()));
        });
    }

    private static int secretGroup(MatchResult found) {
        int group = 1;
        while (found.group(group) == null) {
            group++;
        }
        return group;
    }
}
