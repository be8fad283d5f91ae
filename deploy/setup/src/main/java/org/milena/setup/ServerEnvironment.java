package org.milena.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.common.text.TextFiles;

/** The variables and system properties with which the launcher starts the server. They override {@code milena.properties}. */
final class ServerEnvironment {

    private static final String WEB_ADDRESS = "MILENA_WEB_ADDRESS";
    private static final String PORT_OFFSET = "MILENA_PORT_OFFSET";
    private static final String DEFAULT_WEB_ADDRESS = "127.0.0.1";

    private final Path file;
    private final Map<String, String> inFile = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> systemProperties = new HashMap<>();
    private final Optional<String> environmentOffset;
    private byte[] content;

    ServerEnvironment(Path file, Map<String, String> environment) {
        this.file = file;
        content = InputFiles.bytes(file);
        InputFiles.text(file).lines().forEach(line -> putAssignment(inFile, line));
        environmentOffset = Optional.ofNullable(environment.get(PORT_OFFSET));
        variables.putAll(inFile);
        variables.putAll(environment);
        Stream.of(variables.getOrDefault("JAVA_OPTS", "").split("\\s+")).filter(option -> option.startsWith("-D"))
                .forEach(option -> putAssignment(systemProperties, option.substring(2)));
    }

    private static void putAssignment(Map<String, String> map, String assignment) {
        String[] parts = assignment.split("=", 2);
        if (parts.length == 2) {
            map.put(parts[0], parts[1]);
        }
    }

    Optional<String> systemProperty(String name) {
        return Optional.ofNullable(systemProperties.get(name));
    }

    /** A config of the broker, from a system property or a variable. */
    Optional<String> config(String key) {
        return systemProperty(key).or(() -> Optional.ofNullable(variables.get(variable(key)))).filter(value -> !value.isEmpty());
    }

    private static String variable(String key) {
        return key.replace('.', '_').toUpperCase(Locale.ROOT);
    }

    void requireUnset(String key) {
        if (config(key).isPresent()) {
            throw new SetupException((systemProperties.containsKey(key) ? "-D" + key + " in JAVA_OPTS" : "The variable " + variable(key))
                    + " would override the secure configuration. Move its value to milena.properties.");
        }
    }

    /** Resolves an attribute of WildFly's configuration, such as <code>${jboss.https.port:8443}</code>. */
    String resolve(String value) {
        Matcher expression = Pattern.compile("\\$\\{([\\w.-]+):([^{}]*)}").matcher(value);
        if (!expression.matches()) {
            return value;
        }
        String name = expression.group(1);
        String variable = name.equals("jboss.socket.binding.port-offset") ? PORT_OFFSET : variable(name.replaceFirst("^env\\.", ""));
        return systemProperty(name).orElse(variables.getOrDefault(variable, expression.group(2)));
    }

    Host webAddress() {
        return Host.parse(systemProperty("jboss.bind.address").orElse(variables.getOrDefault(WEB_ADDRESS, DEFAULT_WEB_ADDRESS)));
    }

    /** The launcher restricts the JVM to IPv4 unless the web address is an IPv6 address. JAVA_OPTS overrides that. */
    boolean usesIpv6(Host webAddress) {
        return systemProperty("java.net.preferIPv4Stack").map("false"::equals).orElse(webAddress.isIpv6());
    }

    /** The variables must be those of the user's environment, without the launcher's defaults. */
    void setPortOffset(int offset, FileChanges changes) {
        String wanted = String.valueOf(offset);
        String actual = systemProperty("jboss.socket.binding.port-offset").orElse(environmentOffset.orElse(wanted));
        if (!actual.equals(wanted)) {
            throw new SetupException("This broker's port needs the port offset " + wanted + ", but the variable " + PORT_OFFSET
                    + " or JAVA_OPTS selects " + actual + ". Unset it.");
        }
        set(PORT_OFFSET, wanted, changes);
    }

    void setWebAddress(Host address, FileChanges changes) {
        if (address.equals(webAddress())) {
            return;
        }
        if (systemProperties.containsKey("jboss.bind.address")
                || !webAddress().equals(Host.parse(inFile.getOrDefault(WEB_ADDRESS, DEFAULT_WEB_ADDRESS)))) {
            throw new SetupException("HTTPS must listen on " + address + ", but the variable " + WEB_ADDRESS + " or -Djboss.bind.address selects "
                    + webAddress() + ". Unset it, or confirm it with --bind.");
        }
        set(WEB_ADDRESS, address.name(), changes);
    }

    private void set(String name, String value, FileChanges changes) {
        Charset charset = TextFiles.utf16(content).orElse(ISO_8859_1); // ISO-8859-1 preserves any bytes
        String text = new String(content, charset);
        String line = name + "=" + value;
        Matcher current = Pattern.compile("(?m)(?<=^|^\ufeff|^\u00ef\u00bb\u00bf)" + name + "=.*").matcher(text);
        content = (current.find() ? current.replaceAll(line) : text + "\n" + line + "\n").getBytes(charset);
        changes.put(file, content);
        inFile.put(name, value);
        variables.put(name, value);
    }
}
