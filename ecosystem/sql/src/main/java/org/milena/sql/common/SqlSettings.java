package org.milena.sql.common;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.services.SqlKeys;
import org.milena.service.ServiceSettings;

/** The validated {@code milena.sql.*} settings. They are read once, when the service is deployed. */
public final class SqlSettings {

    private final Path directory;
    private final Optional<Path> sharedCheckpoints;
    private final Optional<String> flinkUrl;
    private final int heapMb;
    private final List<String> jvmOptions;
    private final ObjectNode engine = Json.object();
    private final ObjectNode lookups = Json.object();

    /** @throws ConfigException if a value is invalid */
    public SqlSettings(ServiceSettings source) {
        ConfigValues values = source.values();
        directory = source.dataDirectory().resolve("sql");
        sharedCheckpoints = source.find(SqlKeys.CHECKPOINT_DIR).map(text -> Path.of(text).normalize());
        flinkUrl = source.find(SqlKeys.FLINK_URL);
        heapMb = values.getInt(SqlKeys.ENGINE_HEAP_MB);
        jvmOptions = Arrays.stream(values.getString(SqlKeys.ENGINE_JVM_OPTIONS).split("\\s+")).filter(option -> !option.isEmpty()).toList();
        engine.put("workDirectory", workDirectory().toString())
                .put("checkpointDirectory", checkpointDirectory().toString())
                .put("parallelism", values.getInt(SqlKeys.PARALLELISM))
                .put("maxQueries", values.getInt(SqlKeys.MAX_QUERIES))
                .put("maxInteractive", values.getInt(SqlKeys.MAX_INTERACTIVE_QUERIES))
                .put("checkpointIntervalMs", values.getLong(SqlKeys.CHECKPOINT_INTERVAL_MS))
                .put("transactionTimeoutMs", values.getLong(SqlKeys.TRANSACTION_TIMEOUT_MS))
                .put("maxStateBytes", values.getLong(SqlKeys.MAX_STATE_BYTES))
                .put("stateTtlMs", values.getLong(SqlKeys.STATE_TTL_MS))
                .put("maxRows", values.getInt(SqlKeys.MAX_RESULT_ROWS))
                .put("maxResultBytes", values.getLong(SqlKeys.MAX_RESULT_BYTES))
                .put("interactiveTimeoutMs", values.getLong(SqlKeys.INTERACTIVE_TIMEOUT_MS));
        if (engine.get("checkpointIntervalMs").asLong() * 2 > engine.get("transactionTimeoutMs").asLong()) {
            throw new ConfigException(source.fullKey(SqlKeys.TRANSACTION_TIMEOUT_MS) + " must be at least twice "
                    + source.fullKey(SqlKeys.CHECKPOINT_INTERVAL_MS) + ", because a query commits its output once per checkpoint");
        }
        flinkUrl.ifPresent(url -> engine.put("flinkUrl", url));
        Map<String, String> flink = source.withPrefix(SqlKeys.FLINK_CONFIG_PREFIX);
        engine.set("flink", Json.tree(flink));
        lookups.put("maxTables", values.getInt(SqlKeys.MAX_LOOKUP_TABLES))
                .put("maxBytes", values.getLong(SqlKeys.MAX_LOOKUP_BYTES));
    }

    /** The service's directory on this server. */
    public Path directory() {
        return directory;
    }

    /** Holds only what the engine can rebuild. */
    public Path workDirectory() {
        return directory.resolve("work");
    }

    public Path checkpointDirectory() {
        return sharedCheckpoints.orElse(directory.resolve("checkpoints"));
    }

    /** Whether the operator has chosen the checkpoint directory, so that other servers may use it too. */
    public boolean sharesCheckpoints() {
        return sharedCheckpoints.isPresent();
    }

    public boolean externalFlink() {
        return flinkUrl.isPresent();
    }

    public int heapMb() {
        return heapMb;
    }

    public List<String> jvmOptions() {
        return jvmOptions;
    }

    public int maxQueries() {
        return engine.get("maxQueries").asInt();
    }

    public int maxInteractiveQueries() {
        return engine.get("maxInteractive").asInt();
    }

    public Duration interactiveTimeout() {
        return Duration.ofMillis(engine.get("interactiveTimeoutMs").asLong());
    }

    public int maxResultRows() {
        return engine.get("maxRows").asInt();
    }

    public long maxResultBytes() {
        return engine.get("maxResultBytes").asLong();
    }

    public long maxStateBytes() {
        return engine.get("maxStateBytes").asLong();
    }

    /** The settings of the engine's {@code configure} request. */
    public ObjectNode forEngine() {
        return engine.deepCopy();
    }

    /** The limits of the engine's {@code lookup} request. */
    public ObjectNode forLookups() {
        return lookups.deepCopy();
    }
}
