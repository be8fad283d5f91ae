package org.milena.sql.common;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.milena.service.ServiceSettings;

/** The validated {@code milena.sql.*} settings. They are read once, when the service is deployed. */
public final class SqlSettings {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final int HOUR_MS = 3_600_000;
    private static final Pattern HTTP_URL = Pattern.compile("https?://[^/@\\s]+:\\d+/?");

    private final Path directory;
    private final Optional<Path> sharedCheckpoints;
    private final Optional<String> flinkUrl;
    private final int heapMb;
    private final List<String> jvmOptions;
    private final ObjectNode engine = Json.object();
    private final ObjectNode lookups = Json.object();

    /** @throws ConfigException if a value is invalid */
    public SqlSettings(ServiceSettings source) {
        directory = source.dataDirectory().resolve("sql");
        sharedCheckpoints = source.find("checkpoint.dir").map(text -> absolutePath(source, text));
        flinkUrl = source.find("flink.url");
        if (flinkUrl.isPresent() && !HTTP_URL.matcher(flinkUrl.get()).matches()) {
            throw new ConfigException(source.fullKey("flink.url") + " must be the address of a JobManager's REST API, such as http://flink:8081");
        }
        heapMb = source.integer("engine.heap.mb", 768, 512, 1 << 20);
        jvmOptions = Arrays.stream(source.string("engine.jvm.options", "").split("\\s+")).filter(option -> !option.isEmpty()).toList();
        engine.put("workDirectory", workDirectory().toString())
                .put("checkpointDirectory", checkpointDirectory().toString())
                .put("parallelism", source.integer("parallelism", 1, 1, 128))
                .put("maxQueries", source.integer("max.queries", 20, 1, 1000))
                .put("maxInteractive", source.integer("max.interactive.queries", 5, 1, 100))
                .put("checkpointIntervalMs", source.number("checkpoint.interval.ms", 5000, 100, HOUR_MS))
                .put("transactionTimeoutMs", source.number("transaction.timeout.ms", 900_000, 1000, Integer.MAX_VALUE))
                .put("maxStateBytes", source.number("max.state.bytes", 10 * GIB, 1, Long.MAX_VALUE))
                .put("stateTtlMs", source.number("state.ttl.ms", 0, 0, Long.MAX_VALUE))
                .put("maxRows", source.integer("max.result.rows", 10_000, 1, 1_000_000))
                .put("maxResultBytes", source.number("max.result.bytes", 16 * MIB, 1024, 64 * MIB))
                .put("interactiveTimeoutMs", source.number("interactive.timeout.ms", 600_000, 1000, 24 * HOUR_MS));
        if (engine.get("checkpointIntervalMs").asLong() * 2 > engine.get("transactionTimeoutMs").asLong()) {
            throw new ConfigException(source.fullKey("transaction.timeout.ms") + " must be at least twice " + source.fullKey("checkpoint.interval.ms")
                    + ", because a query commits its output once per checkpoint");
        }
        flinkUrl.ifPresent(url -> engine.put("flinkUrl", url));
        Map<String, String> flink = source.withPrefix("flink.config.");
        engine.set("flink", Json.tree(flink));
        lookups.put("maxTables", source.integer("max.lookup.tables", 16, 1, 1000))
                .put("maxBytes", source.number("max.lookup.bytes", 10 * GIB, 1, Long.MAX_VALUE));
    }

    private static Path absolutePath(ServiceSettings source, String text) {
        if (text.contains("://") || !Path.of(text).isAbsolute()) {
            throw new ConfigException(source.fullKey("checkpoint.dir"), text, "It must be an absolute path");
        }
        return Path.of(text).normalize();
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
