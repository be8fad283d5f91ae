package org.milena.broker.authentication;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.ListenerConfig;

/**
 * The value of {@code sasl.jaas.config}: {@code <module> <flag> <option>=<value>...;}. The module is only a name; no class is loaded. Options hold
 * passwords, so neither {@link #toString} nor an error message contains any of the text.
 */
public record JaasEntry(String module, Map<String, String> options) {

    public static final String KEY = "sasl.jaas.config";

    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");
    private static final Set<String> KAFKA_MODULES = Set.of("PlainLoginModule", "ScramLoginModule", "OAuthBearerLoginModule", "Krb5LoginModule");

    public JaasEntry {
        options = Map.copyOf(options);
    }

    /**
     * The entry of one mechanism on a listener; empty if none is configured, or if an entry without a mechanism prefix is meant for another.
     *
     * @param modules the simple class names of the login modules whose behaviour the mechanism has
     * @throws ConfigException the entry is malformed, or names another module, whose checks would not be made
     */
    public static Optional<JaasEntry> of(ListenerConfig mechanism, String... modules) {
        String text = mechanism.password(KEY);
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        String key = mechanism.decidingName(KEY);
        JaasEntry entry = parse(key, text);
        String named = entry.module.substring(entry.module.lastIndexOf('.') + 1);
        if (Set.of(modules).contains(named)) {
            return Optional.of(entry);
        }
        boolean sharedByMechanisms = key.equals(mechanism.forMechanism(null).decidingName(KEY));
        if (sharedByMechanisms && KAFKA_MODULES.contains(named)) {
            return Optional.empty();
        }
        throw new ConfigException(key + " must name " + String.join(" or ", modules) + ", because Milena loads no other login module");
    }

    /**
     * Quotes, escapes and comments are those of {@link StreamTokenizer}, as in Kafka.
     *
     * @param key names the config in an error message
     * @throws ConfigException the text is not exactly one entry
     */
    public static JaasEntry parse(String key, String text) {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
        "-_$".chars().forEach(c -> tokens.wordChars(c, c));
        try {
            return parse(key, tokens);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JaasEntry parse(String key, StreamTokenizer tokens) throws IOException {
        require(tokens.nextToken() == StreamTokenizer.TT_WORD, key, "it does not begin with the name of a login module");
        String module = tokens.sval;
        require(tokens.nextToken() == StreamTokenizer.TT_WORD && FLAGS.contains(tokens.sval.toLowerCase(Locale.ROOT)), key,
                "the login module is not followed by a flag such as \"required\"");
        Map<String, String> options = new HashMap<>();
        for (int number = 1; tokens.nextToken() != ';'; number++) {
            require(tokens.ttype != StreamTokenizer.TT_EOF, key, "it does not end with a semicolon");
            String name = tokens.sval;
            require(name != null && tokens.nextToken() == '=' && tokens.nextToken() != StreamTokenizer.TT_EOF && tokens.sval != null, key,
                    "option " + number + " does not have the form name=\"value\"");
            options.put(name, tokens.sval);
        }
        require(tokens.nextToken() == StreamTokenizer.TT_EOF, key, "there is text after the semicolon, and only one login module is allowed");
        return new JaasEntry(module, options);
    }

    private static void require(boolean valid, String key, String problem) {
        if (!valid) {
            throw new ConfigException(key + " is not a JAAS entry: " + problem);
        }
    }

    @Override
    public String toString() {
        return "JaasEntry[" + options.size() + " options]";
    }
}
