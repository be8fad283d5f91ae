package org.milena.setup.jms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs scripts with WildFly's {@code jboss-cli}. Each call starts a JVM, so callers combine their operations. */
record JBossCli(Tool tool) {

    static final ObjectMapper JSON = new ObjectMapper();
    /** Characters that jboss-cli interprets even between quotes. */
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\$`\\p{Cntrl}]");

    static String quote(String value) {
        if (SPECIAL.matcher(value).find()) {
            throw new SwitchException(value + " contains a quote, a backslash, a dollar sign or a control character. Choose another name.");
        }
        return '"' + value + '"';
    }

    /** For a name that the server has chosen. Artemis writes a backslash before each period in the name of a subscription. */
    static String quoteExisting(String name) {
        return '"' + SPECIAL.matcher(name).replaceAll(match -> Character.isISOControl(match.group().charAt(0)) ? quote(name) : "\\\\$0") + '"';
    }

    /** The results of an operation on a wildcard address, by the last name in their address. */
    static Map<String, JsonNode> byName(JsonNode results) {
        Map<String, JsonNode> byName = new LinkedHashMap<>();
        for (JsonNode each : results) {
            JsonNode address = each.path("address");
            byName.put(address.path(address.size() - 1).elements().next().asText(), each.path("result"));
        }
        return byName;
    }

    /** Returns the result of each operation. */
    List<JsonNode> read(List<String> operations) throws IOException {
        String output = run(operations);
        List<JsonNode> results = new ArrayList<>();
        try (MappingIterator<JsonNode> responses = JSON.readerFor(JsonNode.class).readValues(output.substring(Math.max(0, output.indexOf('{'))))) {
            while (results.size() < operations.size()) {
                results.add(responses.nextValue().path("result"));
            }
        }
        return results;
    }

    /** The timeout applies to the wait for a reload. */
    String run(List<String> commands) throws IOException {
        Path script = Files.createTempFile("milena-jms", ".cli");
        try {
            Files.write(script, commands);
            Tool.Result result = tool.run("--output-json", "--no-color-output", "--timeout=" + tool.timeout().toMillis(), "--file=" + script);
            if (!result.succeeded()) {
                // The responses before the failed one may contain passwords.
                int failure = result.output().lastIndexOf("\"outcome\"");
                throw new SwitchException(failure < 0 ? "jboss-cli was interrupted, or found no running standalone server. " + result.output()
                        : "jboss-cli failed: { " + result.output().substring(failure).replaceAll("\\s+", " "));
            }
            return result.output();
        } finally {
            Files.delete(script);
        }
    }
}
