package org.milena.tools.common;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.client.security.SecurityConfig;

/**
 * The words and the options of a command. Every tool takes the options for the connection, {@code --yes} and {@code --help}.
 *
 * @param options by name, with the dashes. The value of a flag is empty
 */
public record CommandLine(List<String> words, Map<String, String> options) {

    private static final Set<String> WITH_VALUE = Set.of("--bootstrap-server", "--timeout-ms", "--command-config");
    private static final Set<String> FLAGS = Set.of("--yes", "--help");
    private static final int DEFAULT_TIMEOUT_MS = 30_000;

    /** @param ownOptions the tool's further options, each of which takes a value */
    public static CommandLine parse(Set<String> ownOptions, String... args) throws ToolException {
        Map<String, String> options = new HashMap<>();
        List<String> words = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(List.of(args));
        while (!rest.isEmpty()) {
            String arg = rest.remove();
            if (!arg.startsWith("--")) {
                words.add(arg);
                continue;
            }
            int equals = arg.indexOf('=');
            String name = equals < 0 ? arg : arg.substring(0, equals);
            String value = equals < 0 ? null : arg.substring(equals + 1);
            if (WITH_VALUE.contains(name) || ownOptions.contains(name)) {
                value = value == null ? rest.poll() : value;
                check(value != null && !value.isEmpty(), name + " needs a value");
            } else {
                check(FLAGS.contains(arg), "Unknown option " + arg);
                value = "";
            }
            check(options.put(name, value) == null, name + " is given twice");
        }
        return new CommandLine(words, options);
    }

    public boolean wantsHelp() {
        return options.containsKey("--help");
    }

    /** Whether the command is to make its change without asking. */
    public boolean isConfirmed() {
        return options.containsKey("--yes");
    }

    public List<HostPort> bootstrap() throws ToolException {
        check(options.containsKey("--bootstrap-server"), "--bootstrap-server is missing");
        List<HostPort> all = new ArrayList<>();
        for (String each : options.get("--bootstrap-server").split(",")) {
            int colon = each.lastIndexOf(':');
            int port = colon < 1 ? -1 : numberOrNegative(each.substring(colon + 1));
            check(port > 0 && port < 65_536, "\"" + each + "\" is not a valid broker address. Expected host:port");
            String host = each.substring(0, colon).strip().replaceFirst("^\\w+://", ""); // Kafka's tools ignore a listener name too.
            boolean isBracketed = host.startsWith("[") && host.endsWith("]");
            all.add(new HostPort(isBracketed ? host.substring(1, host.length() - 1) : host, port));
        }
        return all;
    }

    public int timeoutMs() throws ToolException {
        String text = options.get("--timeout-ms");
        int timeout = text == null ? DEFAULT_TIMEOUT_MS : numberOrNegative(text);
        check(timeout > 0, "\"" + text + "\" is not a positive number of milliseconds");
        return timeout;
    }

    public SecurityConfig security() throws ToolException {
        String file = options.get("--command-config");
        try {
            SecurityConfig security = file == null ? SecurityConfig.PLAINTEXT : SecurityConfig.of(SecurityConfig.read(Path.of(file)));
            security.verify();
            return security;
        } catch (IllegalArgumentException e) {
            throw new ToolException("--command-config: " + e.getMessage());
        }
    }

    private static int numberOrNegative(String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** @throws ToolException a usage error with the message, unless the condition holds */
    public static void check(boolean isRight, String message) throws ToolException {
        if (!isRight) {
            throw ToolException.usage(message);
        }
    }
}
