package org.milena.tests.server;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceTask;

/** A Connect plugin without tasks. Its config is valid only if the plugin can load the class that {@code probe} names. */
public final class ClassProbeConnector extends SourceConnector {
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
    }

    @Override
    public Class<? extends Task> taskClass() {
        return SourceTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of();
    }

    @Override
    public void stop() {
    }
}
