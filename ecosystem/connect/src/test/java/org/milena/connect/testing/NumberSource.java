package org.milena.connect.testing;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * A source whose tasks each write the numbers from 0 to {@code count} - 1 to {@code topic}, with the task's number as the key, and resume from
 * their offsets. With {@code fault} set to {@code throw} or {@code exit}, they fail instead, and with {@code start} the connector does.
 * Install it with {@link PluginJar}.
 */
public final class NumberSource extends SourceConnector {
    private Map<String, String> config;

    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> connectorConfig) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    @Override
    public void start(Map<String, String> connectorConfig) {
        if ("start".equals(connectorConfig.get("fault"))) {
            throw new ConnectException("The connector failed");
        }
        config = connectorConfig;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Counting.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return IntStream.range(0, maxTasks).mapToObj(task -> Map.of("number", String.valueOf(task), "topic", config.get("topic"),
            "count", config.getOrDefault("count", String.valueOf(Long.MAX_VALUE)), "fault", config.getOrDefault("fault", ""))).toList();
    }

    @Override
    public void stop() {
    }

    /** Writes one number per poll, at a pace that leaves the CPU to the test. */
    public static final class Counting extends SourceTask {
        private Map<String, String> config;
        private long next;

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> taskConfig) {
            config = taskConfig;
            Map<String, Object> offset = context.offsetStorageReader().offset(partition());
            next = offset == null ? 0 : ((Number) offset.get("next")).longValue();
        }

        private Map<String, String> partition() {
            return Map.of("number", config.get("number"));
        }

        @Override
        public synchronized List<SourceRecord> poll() throws InterruptedException {
            if (config.get("fault").equals("exit")) {
                Exit.exit(3);
            } else if (config.get("fault").equals("throw")) {
                throw new ConnectException("The source failed", new IllegalStateException("a confidential detail"));
            }
            wait(20);
            if (next >= Long.parseLong(config.get("count"))) {
                return null;
            }
            String value = String.valueOf(next++);
            return List.of(new SourceRecord(partition(), Map.of("next", next), config.get("topic"), Schema.STRING_SCHEMA, config.get("number"),
                Schema.STRING_SCHEMA, value));
        }

        @Override
        public void stop() {
        }
    }
}
