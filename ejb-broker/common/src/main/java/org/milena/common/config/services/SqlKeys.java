package org.milena.common.config.services;

import java.nio.file.Path;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.config.ConfigKeys;

/** The keys after {@code milena.sql.}. */
public final class SqlKeys {

    public static final String ENGINE_HEAP_MB = "engine.heap.mb";
    public static final String ENGINE_JVM_OPTIONS = "engine.jvm.options";
    public static final String PARALLELISM = "parallelism";
    public static final String CHECKPOINT_DIR = "checkpoint.dir";
    public static final String CHECKPOINT_INTERVAL_MS = "checkpoint.interval.ms";
    public static final String TRANSACTION_TIMEOUT_MS = "transaction.timeout.ms";
    public static final String STATE_TTL_MS = "state.ttl.ms";
    public static final String FLINK_URL = "flink.url";
    public static final String FLINK_CONFIG_PREFIX = "flink.config.";
    public static final String MAX_QUERIES = "max.queries";
    public static final String MAX_STATE_BYTES = "max.state.bytes";
    public static final String MAX_INTERACTIVE_QUERIES = "max.interactive.queries";
    public static final String INTERACTIVE_TIMEOUT_MS = "interactive.timeout.ms";
    public static final String MAX_RESULT_ROWS = "max.result.rows";
    public static final String MAX_RESULT_BYTES = "max.result.bytes";
    public static final String MAX_LOOKUP_TABLES = "max.lookup.tables";
    public static final String MAX_LOOKUP_BYTES = "max.lookup.bytes";

    public static final ConfigKeys KEYS = ServiceKeys.define();

    static {
        KEYS.key(ENGINE_HEAP_MB, Type.INT, "768").between(512, 1 << 20).in(Unit.MEBIBYTES)
                .add("The heap of the engine's JVM.");
        KEYS.key(ENGINE_JVM_OPTIONS, Type.STRING, "")
                .add("Further options of the engine's JVM, separated by spaces. Other accounts on the machine can read them.");
        KEYS.key(PARALLELISM, Type.INT, "1").between(1, 128)
                .add("Flink's parallelism for a query.");
        KEYS.key(CHECKPOINT_DIR, Type.STRING, null).writtenPath()
                .require("an absolute path", text -> !text.contains("://") && Path.of(text).isAbsolute())
                .add("The directory of checkpoints. Default: sql/checkpoints in the data directory. Failover needs one that all servers "
                        + "share.");
        KEYS.key(CHECKPOINT_INTERVAL_MS, Type.LONG, "5000").between(100, 3_600_000).in(Unit.MILLISECONDS)
                .add("How often a persistent query commits its output.");
        KEYS.key(TRANSACTION_TIMEOUT_MS, Type.LONG, "900000").between(1000, Integer.MAX_VALUE).in(Unit.MILLISECONDS)
                .add("The timeout of a query's transactions: at least twice checkpoint.interval.ms, and at most the brokers' "
                        + "transaction.max.timeout.ms.");
        KEYS.key(STATE_TTL_MS, Type.LONG, "0").atLeast(0).in(Unit.MILLISECONDS)
                .add("How long the joins and aggregates of new queries keep a key that is not updated. 0 is forever.");
        KEYS.key(FLINK_URL, Type.STRING, null)
                .require("the address of a JobManager's REST API, such as http://flink:8081", url -> url.matches("https?://[^/@\\s]+:\\d+/?"))
                .add("An external Flink that runs the queries instead of the embedded one.");
        KEYS.key(FLINK_CONFIG_PREFIX + "*", Type.STRING, null)
                .add("Flink's own options.");
        KEYS.key(MAX_QUERIES, Type.INT, "20").between(1, 1000)
                .add("The maximum number of persistent queries in the cluster, including paused and failed ones.");
        KEYS.key(MAX_STATE_BYTES, Type.LONG, "10737418240").atLeast(1).in(Unit.BYTES)
                .add("The maximum state of one query, which fails beyond it.");
        KEYS.key(MAX_INTERACTIVE_QUERIES, Type.INT, "5").between(1, 100)
                .add("The maximum number of interactive queries that run on one server.");
        KEYS.key(INTERACTIVE_TIMEOUT_MS, Type.LONG, "600000").between(1000, 86_400_000).in(Unit.MILLISECONDS)
                .add("The maximum duration of an interactive query.");
        KEYS.key(MAX_RESULT_ROWS, Type.INT, "10000").between(1, 1_000_000)
                .add("The maximum number of rows in the result of an interactive query.");
        KEYS.key(MAX_RESULT_BYTES, Type.LONG, "16777216").between(1024, 64 << 20).in(Unit.BYTES)
                .add("The maximum size of the result of an interactive query.");
        KEYS.key(MAX_LOOKUP_TABLES, Type.INT, "16").between(1, 1000)
                .add("The maximum number of look-up indexes on one server. The least recently used one is deleted, as is any that is unused "
                        + "for an hour.");
        KEYS.key(MAX_LOOKUP_BYTES, Type.LONG, "10737418240").atLeast(1).in(Unit.BYTES)
                .add("The maximum size on disk of all look-up indexes of one server.");
    }

    private SqlKeys() {
    }
}
