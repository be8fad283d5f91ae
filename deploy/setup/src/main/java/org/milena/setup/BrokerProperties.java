package org.milena.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.common.config.PropertiesFiles;
import org.milena.common.text.TextFiles;

/** Edits {@code milena.properties}. A changed entry is replaced where it stands, a new one is appended, and all other bytes are kept. */
final class BrokerProperties {

    static final String PREFIX = "milena.";

    private final String source;
    private final byte[] original;
    private final Properties values;
    private final Set<String> changed = new LinkedHashSet<>();

    BrokerProperties(Path file) {
        this(file.toString(), InputFiles.bytes(file));
    }

    /** @param source what messages call the file */
    BrokerProperties(String source, byte[] content) {
        this.source = source;
        original = content;
        try {
            values = PropertiesFiles.parseStrictly(original);
        } catch (IOException | IllegalArgumentException e) {
            throw new SetupException(source + " cannot be read: " + e.getMessage() + ".");
        }
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.getProperty(spelling(key))).map(String::trim).filter(value -> !value.isEmpty());
    }

    String require(String key) {
        return get(key).orElseThrow(() -> new SetupException(source + " lacks " + key + "."));
    }

    List<String> list(String key) {
        return get(key).map(value -> List.of(value.split("\\s*,\\s*"))).orElse(List.of());
    }

    /** The keys that match, with or without the prefix. */
    List<String> keys(String regex) {
        return values.stringPropertyNames().stream().filter(key -> key.matches("(milena\\.)?(" + regex + ")")).sorted().toList();
    }

    void set(String key, String value) {
        if (!get(key).equals(Optional.of(value))) {
            values.setProperty(spelling(key), value);
            changed.add(spelling(key));
        }
    }

    void setIfAbsent(String key, String value) {
        set(key, get(key).orElse(value));
    }

    /** One of Kafka's keys with the prefix overrides the key without it. */
    private String spelling(String key) {
        return values.containsKey(PREFIX + key) ? PREFIX + key : key;
    }

    Set<String> changedKeys() {
        return changed;
    }

    /** @param command the command of bin/milena that a comment names above the new entries */
    byte[] content(String command) throws IOException {
        Charset charset = TextFiles.utf16(original).orElse(ISO_8859_1); // ISO-8859-1 preserves any bytes, and the new text is ASCII
        String text = new String(original, charset);
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        String body = text.replaceFirst("^(\ufeff|\u00ef\u00bb\u00bf)", "");
        StringBuilder edited = new StringBuilder(text.substring(0, text.length() - body.length()));
        Set<String> missing = new LinkedHashSet<>(changed);
        for (String entry : PropertiesFiles.logicalLines(body)) {
            Optional<String> key = PropertiesFiles.parse(entry.getBytes(charset.equals(ISO_8859_1) ? charset : UTF_8)).stringPropertyNames()
                    .stream().filter(changed::contains).findFirst();
            edited.append(key.map(name -> line(name, values.getProperty(name)) + newline).orElse(entry));
            key.ifPresent(missing::remove);
        }
        if (!missing.isEmpty()) {
            edited.append(body.endsWith("\n") ? "" : newline).append(newline).append("# Added by bin/milena ").append(command).append(newline);
            missing.forEach(key -> edited.append(line(key, values.getProperty(key))).append(newline));
        }
        byte[] content = edited.toString().getBytes(charset);
        if (!PropertiesFiles.parseStrictly(content).equals(values)) {
            throw new SetupException(source + " cannot be edited without changing other entries. Join its lines that end with a backslash.");
        }
        return content;
    }

    @Override
    public String toString() {
        return source;
    }

    /** An entry of a properties file in ASCII, which Kafka's tools and the broker read alike. */
    static String line(String key, String value) {
        return key + "=" + value.chars().mapToObj(c -> c == '\\' ? "\\\\" : c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
