package org.milena.web.connect;

import jakarta.json.JsonObject;

/**
 * An installed plugin.
 *
 * @param type as Connect names it: {@code source}, {@code sink}, {@code converter}, {@code transformation} and so on
 */
public record Plugin(String className, String type, String version) {

    static Plugin of(JsonObject plugin) {
        return new Plugin(Fields.text(plugin, "class"), Fields.text(plugin, "type"), Fields.text(plugin, "version"));
    }

    static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    public String name() {
        return simpleName(className);
    }

    public boolean isConnector() {
        return type.equals("source") || type.equals("sink");
    }
}
