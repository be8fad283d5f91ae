package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import org.milena.web.connect.Connectors;
import org.milena.web.connect.Plugin;

/** The installed plugins. Choosing a connector plugin is the first step of creating a connector. */
@Named
@RequestScoped
public class PluginList {

    @Inject
    private Connectors connectors;

    private List<Plugin> plugins = List.of();
    private List<String> problems = List.of();

    public void load() {
        plugins = connectors.plugins();
        problems = connectors.pluginProblems();
    }

    public List<String> getProblems() {
        return problems;
    }

    public List<Plugin> getConnectorPlugins() {
        return plugins.stream().filter(Plugin::isConnector).toList();
    }

    /** Converters, transformations and predicates. */
    public List<Plugin> getOthers() {
        return plugins.stream().filter(plugin -> !plugin.isConnector()).sorted(Comparator.comparing(Plugin::type)).toList();
    }
}
