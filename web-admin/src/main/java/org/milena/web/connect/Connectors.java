package org.milena.web.connect;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.service.ServiceClient;

/** The operations of Connect's REST API that the pages use. Each throws {@link OperationException} if Connect refuses it. */
@RequestScoped
public class Connectors {

    /** What can be done to a whole connector. */
    public enum Command {
        PAUSE("PUT", "/pause"), RESUME("PUT", "/resume"), STOP("PUT", "/stop"), RESTART("POST", "/restart?includeTasks=true"),
        RESTART_FAILED("POST", "/restart?includeTasks=true&onlyFailed=true"), DELETE("DELETE", ""), RESET_OFFSETS("DELETE", "/offsets");

        private final String method;
        private final String path;

        Command(String method, String path) {
            this.method = method;
            this.path = path;
        }
    }

    @Inject
    private ConnectRest rest;

    public boolean isDeployed() {
        return rest.isDeployed();
    }

    public List<Connector> list() {
        JsonObject all = rest.get("/connectors?expand=status&expand=info").asJsonObject();
        JsonObject figures = all.isEmpty() ? all : figures();
        return all.keySet().stream().map(name -> Connector.of(name, Fields.object(all.getJsonObject(name), "status"),
                Fields.object(all.getJsonObject(name), "info"), Fields.object(figures, name))).toList();
    }

    public Connector describe(String name) {
        JsonObject info = rest.get(path(name)).asJsonObject();
        return Connector.of(name, optional(path(name) + "/status"), info, Fields.object(figures(), name));
    }

    public Map<String, String> config(String name) {
        return ConfigText.of(rest.get(path(name) + "/config").asJsonObject());
    }

    /** The topics that the connector has read or written. */
    public List<String> activeTopics(String name) {
        return Fields.strings(Fields.object(optional(path(name) + "/topics"), name), "topics");
    }

    private JsonObject figures() {
        return Fields.object(optional("/milena/figures"), "connectors");
    }

    /** A page is still useful without these: a new connector has no status yet, topic tracking can be off, and a worker can be slow. */
    private JsonObject optional(String path) {
        try {
            return rest.get(path).asJsonObject();
        } catch (OperationException e) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }

    public void run(Command command, String name) {
        rest.send(command.method, path(name) + command.path, null);
    }

    public void restartTask(String name, int task) {
        rest.send("POST", path(name) + "/tasks/" + task + "/restart", null);
    }

    /** @param stopped leaves it stopped, so that its offsets can be set before it starts */
    public void create(Map<String, String> config, boolean stopped) {
        rest.send("POST", "/connectors", Json.createObjectBuilder().add("name", config.get(ConfigText.NAME)).add("config", ConfigText.toJson(config))
                .add("initial_state", stopped ? "STOPPED" : "RUNNING").build());
    }

    public void update(String name, Map<String, String> config) {
        rest.send("PUT", path(name) + "/config", ConfigText.toJson(config));
    }

    public List<Offset> offsets(String name) {
        return Fields.objects(rest.send("GET", path(name) + "/offsets", null).asJsonObject(), "offsets").stream().map(Offset::of)
                .sorted(Offset.ORDER).toList();
    }

    public void alterOffsets(String name, List<Offset> offsets) {
        JsonArrayBuilder changes = Json.createArrayBuilder();
        offsets.forEach(offset -> changes.add(offset.toJson()));
        rest.send("PATCH", path(name) + "/offsets", Json.createObjectBuilder().add("offsets", changes).build());
    }

    public List<Plugin> plugins() {
        return rest.get("/connector-plugins?connectorsOnly=false").asJsonArray().getValuesAs(JsonObject.class).stream().map(Plugin::of)
                .sorted(Comparator.comparing(Plugin::name).thenComparing(Plugin::version)).toList();
    }

    /** Why plugins could not be loaded. */
    public List<String> pluginProblems() {
        return Fields.strings(optional("/milena/worker"), "pluginProblems");
    }

    /** The keys that a plugin defines, without running its validation. */
    public List<ConfigKey> definition(String pluginClass) {
        return rest.get("/connector-plugins/" + ServiceClient.encode(pluginClass) + "/config").asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(key -> ConfigKey.of(key, JsonValue.EMPTY_JSON_OBJECT)).toList();
    }

    /** The keys that apply to a config, including those of its transformations and converters, with their errors. */
    public List<ConfigKey> validate(Map<String, String> config) {
        String path = "/connector-plugins/" + ServiceClient.encode(config.get(ConfigText.CLASS)) + "/config/validate";
        return Fields.objects(rest.send("PUT", path, ConfigText.toJson(config)).asJsonObject(), "configs").stream()
                .map(each -> ConfigKey.of(Fields.object(each, "definition"), Fields.object(each, "value"))).toList();
    }

    private static String path(String name) {
        return "/connectors/" + ServiceClient.encode(name);
    }
}
