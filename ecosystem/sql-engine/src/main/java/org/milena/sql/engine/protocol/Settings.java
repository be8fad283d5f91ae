package org.milena.sql.engine.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.services.SqlKeys;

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
        ConfigValues defaults = new ConfigValues(SqlKeys.KEYS, "", name -> null);
        return new Settings(work, checkpoints.toAbsolutePath(), url(json), flink,
                integer(json, "parallelism", defaults.getInt(SqlKeys.PARALLELISM)),
                integer(json, "maxQueries", defaults.getInt(SqlKeys.MAX_QUERIES)),
                integer(json, "maxInteractive", defaults.getInt(SqlKeys.MAX_INTERACTIVE_QUERIES)),
                number(json, "checkpointIntervalMs", defaults.getLong(SqlKeys.CHECKPOINT_INTERVAL_MS), 10),
                integer(json, "transactionTimeoutMs", defaults.getLong(SqlKeys.TRANSACTION_TIMEOUT_MS)),
                number(json, "maxStateBytes", defaults.getLong(SqlKeys.MAX_STATE_BYTES), 1),
                number(json, "stateTtlMs", defaults.getLong(SqlKeys.STATE_TTL_MS), 0),
                integer(json, "maxRows", defaults.getInt(SqlKeys.MAX_RESULT_ROWS)),
                number(json, "maxResultBytes", defaults.getLong(SqlKeys.MAX_RESULT_BYTES), 1),
                number(json, "interactiveTimeoutMs", defaults.getLong(SqlKeys.INTERACTIVE_TIMEOUT_MS), 1),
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

    private static int integer(JsonNode json, String name, long otherwise) {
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
