package org.milena.broker.config;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;
import org.milena.common.config.KeyTable;
import org.milena.common.config.KeyTable.Column;

/** The tables of {@code docs/reference/configuration.md}, made from the definitions. */
public final class ConfigTable {

    public static final String BEGIN = "<!-- generated from the definitions: begin -->";
    public static final String END = "<!-- generated from the definitions: end -->";

    /** Keys that need a restart here, and none on Apache Kafka 4.3. */
    private static final Set<String> DYNAMIC_IN_KAFKA = Set.of("listeners", "num.io.threads", "num.network.threads",
            "num.recovery.threads.per.data.dir", "producer.id.expiration.ms", RemoteStorageKeys.COPY_THREADS, RemoteStorageKeys.READER_THREADS);

    private static final String BY_CLUSTER_SIZE = "`1` standalone; in a cluster the number of brokers, up to `3`";

    /** Defaults that depend on the cluster. The definition of such a key holds only the default of a standalone broker. */
    private static final Map<String, String> CLUSTER_DEFAULTS = Map.of(
            "node.id", "`1` standalone; in a cluster the next free id",
            "default.replication.factor", BY_CLUSTER_SIZE,
            "offsets.topic.replication.factor", BY_CLUSTER_SIZE,
            "transaction.state.log.replication.factor", BY_CLUSTER_SIZE,
            "transaction.state.log.min.isr", "`1`; `2` with three or more replicas");

    private ConfigTable() {
    }

    /** Markdown, between {@link #BEGIN} and {@link #END}. */
    public static String markdown() {
        StringBuilder text = new StringBuilder(BEGIN).append('\n');
        section(text, "Broker", BrokerKeys.KEYS);
        section(text, "Topic", TopicKeys.KEYS);
        section(text, "Consumer group", GroupKeys.KEYS);
        return text.append('\n').append(END).toString();
    }

    private static void section(StringBuilder text, String title, ConfigKeys keys) {
        text.append("\n## ").append(title).append(" keys\n\n");
        text.append(KeyTable.markdown(keys, List.of(KeyTable.NAME, KeyTable.TYPE, new Column("Default", ConfigTable::defaultText),
                new Column("Unit", key -> key.unit().toString()), KeyTable.ALLOWED, new Column("Dynamic", ConfigTable::acts), KeyTable.DESCRIPTION)));
    }

    private static String defaultText(ConfigKey key) {
        if (CLUSTER_DEFAULTS.containsKey(key.name())) {
            return CLUSTER_DEFAULTS.get(key.name());
        }
        if (key.scope() != ConfigKey.Scope.BROKER && !key.synonyms().isEmpty()) {
            return "`" + key.synonyms().get(0) + "`";
        }
        return KeyTable.DEFAULT.cell().apply(key);
    }

    private static String acts(ConfigKey key) {
        return switch (key.update()) {
            case READ_ONLY -> DYNAMIC_IN_KAFKA.contains(key.name()) ? "no (in Kafka: yes)" : "no";
            case PER_BROKER -> "yes, per broker";
            case CLUSTER_WIDE -> key.scope() == ConfigKey.Scope.BROKER ? "yes, per broker or cluster-wide" : "yes";
        };
    }
}
