package org.milena.sql.engine.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The members of the {@code configure} request.
 *
 * @param workDirectory the engine's private directory
 * @param flinkUrl the REST address of an external Flink, or null for the embedded one
 * @param flink Flink options from the operator
 * @param stateTtlMs how long joins and aggregates keep a key that is not updated; 0 keeps it forever
 * @param fetchTimeoutMs an interactive query that is not fetched for this long is cancelled
 */
public record Settings(Path workDirectory, Path checkpointDirectory, URI flinkUrl, Map<String, String> flink, int parallelism, int maxQueries,
        int maxInteractive, long checkpointIntervalMs, int transactionTimeoutMs, long maxStateBytes, long stateTtlMs, int maxRows,
        long maxResultBytes, long interactiveTimeoutMs, long fetchTimeoutMs) {

    /** Reads the settings, with defaults for all but {@code workDirectory}. */
    public static Settings of(JsonNode json) {
        Path work = Path.of(Json.text(json, "workDirectory")).toAbsolutePath();
        Path checkpoints = json.hasNonNull("checkpointDirectory") ? Path.of(Json.text(json, "checkpointDirectory")) : work.resolve("checkpoints");
        Map<String, String> flink = new LinkedHashMap<>();
        json.path("flink").properties().forEach(option -> flink.put(option.getKey(), option.getValue().asText()));
        return new Settings(work, checkpoints.toAbsolutePath(), url(json), flink, integer(json, "parallelism", 1), integer(json, "maxQueries", 20),
                integer(json, "maxInteractive", 5), number(json, "checkpointIntervalMs", 5000, 10), integer(json, "transactionTimeoutMs", 900_000),
                number(json, "maxStateBytes", 10L << 30, 1), number(json, "stateTtlMs", 0, 0), integer(json, "maxRows", 10_000),
                number(json, "maxResultBytes", 16 << 20, 1), number(json, "interactiveTimeoutMs", 600_000, 1),
                number(json, "fetchTimeoutMs", 60_000, 1));
    }

    /** The directory for files that do not outlive the process. */
    public Path runDirectory() {
        return workDirectory.resolve("run");
    }

    private static URI url(JsonNode json) {
        if (!json.hasNonNull("flinkUrl")) {
            return null;
        }
        String problem = "The URL of the external Flink must have the form http://host:port or https://host:port.";
        try {
            URI url = URI.create(Json.text(json, "flinkUrl").replaceAll("/+$", ""));
            if (url.getHost() == null || url.getPort() < 0 || url.getUserInfo() != null || !url.getPath().isEmpty()
                    || !"http".equals(url.getScheme()) && !"https".equals(url.getScheme())) {
                throw new EngineException(ErrorCode.BAD_REQUEST, problem);
            }
            return url;
        } catch (IllegalArgumentException e) {
            throw new EngineException(ErrorCode.BAD_REQUEST, problem);
        }
    }

    private static int integer(JsonNode json, String name, int otherwise) {
        return (int) Math.min(Integer.MAX_VALUE, number(json, name, otherwise, 1));
    }

    private static long number(JsonNode json, String name, long otherwise, long minimum) {
        long value = json.hasNonNull(name) ? Json.required(json, name, Long.class) : otherwise;
        if (value < minimum) {
            throw new EngineException(ErrorCode.BAD_REQUEST, "The setting " + name + " is " + value + ", but must be at least " + minimum + ".");
        }
        return value;
    }

    /** Leaves out the Flink options, which may hold passwords. */
    @Override
    public String toString() {
        return "Settings[" + workDirectory + "]";
    }
}
