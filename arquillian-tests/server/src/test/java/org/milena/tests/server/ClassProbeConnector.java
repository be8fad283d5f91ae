package org.milena.tests.server;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * A Connect plugin whose config is valid only if the plugin can load the class that {@code probe} names. It has tasks only if {@code topic} is set.
 */
public final class ClassProbeConnector extends SourceConnector {
    private String topic;

    @Override
    public ConfigDef config() {
        return new ConfigDef().define("probe", ConfigDef.Type.CLASS, ConfigDef.Importance.HIGH, "The class to load");
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void start(Map<String, String> config) {
        topic = config.get("topic");
    }

    @Override
    public Class<? extends Task> taskClass() {
        return OneRecord.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return IntStream.range(0, topic == null ? 0 : maxTasks).mapToObj(task -> Map.of("topic", topic, "id", topic + "-" + task)).toList();
    }

    @Override
    public void stop() {
    }

    /** Writes one record at each start, with the task's {@code id} as its value and its source partition. */
    public static final class OneRecord extends SourceTask {
        private final BlockingQueue<List<SourceRecord>> unsent = new LinkedBlockingQueue<>();

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> config) {
            String id = config.get("id");
            unsent.add(List.of(new SourceRecord(Map.of("id", id), Map.of("sent", 1), config.get("topic"), Schema.STRING_SCHEMA, id)));
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            return unsent.poll(50, TimeUnit.MILLISECONDS);
        }

        @Override
        public void stop() {
        }
    }
}
