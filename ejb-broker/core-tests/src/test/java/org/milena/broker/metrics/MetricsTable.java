package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.broker.metrics.ExportedMetrics.Metric;

/** Renders the tables of the metrics reference. */
final class MetricsTable {

    private static final Path EQUIVALENTS = Path.of("src/test/resources/kafka-mbeans.txt");

    /** A metric belongs to the first section whose pattern is found in its name. */
    private record Section(String title, String pattern) {
    }

    private static final List<Section> SECTIONS = List.of(
            new Section("Cluster and controller", "^kafka_controller_|^milena_metadata_"),
            new Section("Replication", "_replicamanager_|_replicafetchermanager_|^milena_replicas_|_unwritable"),
            new Section("Traffic", "_brokertopicmetrics_(?!remote)"),
            new Section("Tiered storage", "_brokertopicmetrics_remote|^milena_remote_log_"),
            new Section("Backup", "^milena_backup_"),
            new Section("Consumer groups", "^kafka_consumergroup_|^kafka_coordinator_group_|^milena_consumer_group_"),
            new Section("Retention that waits for groups", "^milena_retention_"),
            new Section("Share groups", "^milena_share_"),
            new Section("Listener methods", "^milena_group_listener_"),
            new Section("Partitions", "_partition_|^kafka_log_log_"),
            new Section("Transactions", "^milena_transaction_"),
            new Section("Log directories and segment cache", "^kafka_log_|^milena_log_|_cache_"),
            new Section("Security", "authenticat|_authorization_|_tls_|_revoked_|_expired_|_inter_broker_"),
            new Section("Quotas", "_quota_"),
            new Section("Requests and connections", "^kafka_network_|_socket|purgatory|requesthandler|^milena_(fetch|network)_"),
            new Section("Process", "^jvm_|^process_|_linux_|^milena_clock_"));

    private MetricsTable() {
    }

    static String markdown(Collection<Metric> metrics) throws IOException {
        Map<String, String> mbeans = mbeans();
        assertThat(metrics).extracting(Metric::name).as("the metrics in " + EQUIVALENTS).containsAll(mbeans.keySet());
        List<Metric> remaining = new ArrayList<>(metrics);
        StringBuilder out = new StringBuilder();
        for (Section section : SECTIONS) {
            List<Metric> rows = remaining.stream().filter(metric -> metric.name().matches(".*(" + section.pattern() + ").*")).toList();
            remaining.removeAll(rows);
            out.append("\n## ").append(section.title()).append("\n\n| metric | type | labels | meaning | JMX equivalent |\n|---|---|---|---|---|\n");
            rows.forEach(metric -> out.append(row(metric, mbeans.get(metric.name()))));
        }
        assertThat(remaining).as("metrics without a section").isEmpty();
        return out.toString();
    }

    private static String row(Metric metric, String mbean) {
        return "| `%s` | %s | %s | %s | %s |\n".formatted(metric.name(), metric.type(),
                metric.labels().stream().map(label -> "`" + label + "`").collect(Collectors.joining(", ")), metric.help(),
                mbean == null ? "" : "`" + mbean + "`");
    }

    private static Map<String, String> mbeans() throws IOException {
        Map<String, String> mbeans = new HashMap<>();
        Files.readAllLines(EQUIVALENTS).stream().filter(line -> !line.startsWith("#")).map(line -> line.split(" ", 2))
                .forEach(words -> mbeans.put(words[0], words[1]));
        return mbeans;
    }
}
