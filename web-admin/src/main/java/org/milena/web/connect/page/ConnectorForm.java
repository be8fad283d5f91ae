package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.connect.ConfigKey;
import org.milena.web.connect.ConfigText;
import org.milena.web.connect.ConnectTexts;
import org.milena.web.connect.Connectors;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.omnifaces.util.Faces;

/**
 * The form that creates a connector or changes its config, as fields generated from the plugin's definition or as JSON. The fields depend on the
 * values, so they are plain inputs that this bean reads from the request. Whatever fails, the form is shown again with what the user typed.
 */
@Named
@RequestScoped
public class ConnectorForm {

    private static final String VALUE = "config:";
    private static final String EMPTY = "empty:";
    private static final String JSON = "form:json";
    private static final String LINES = "form:lines";

    @Inject
    private Connectors connectors;
    @Inject
    private TypedSecrets secrets;
    @Inject
    private Notices notices;

    /** Null for a new connector. */
    private String existing;
    private Map<String, String> stored = Map.of();
    private Map<String, String> config;
    private Map<String, ConfigKey> keys;
    private List<FormLayout.Group> groups;
    private boolean json;
    private boolean validated;
    /** Text that could not be read; null once it is part of the config. */
    private String unread;

    public void loadNew() {
        String plugin = Faces.getRequestParameterMap().getOrDefault("plugin", "");
        json = plugin.isBlank();
        load(json ? Map.of(ConfigText.NAME, "", ConfigText.CLASS, "") : Map.of(ConfigText.CLASS, plugin));
    }

    public void loadExisting() {
        existing = ConnectorParameter.name();
        try {
            stored = connectors.config(existing);
        } catch (OperationException e) {
            if (Faces.isPostback()) {
                read(Faces.getRequestParameterMap());
            }
            throw e;
        }
        load(stored);
    }

    private void load(Map<String, String> initial) {
        if (!Faces.isPostback()) {
            config = new TreeMap<>(initial);
            if (existing == null && !json) {
                keys = describe(); // fails for a plugin that is not installed
            }
            return;
        }
        Map<String, String> form = Faces.getRequestParameterMap();
        read(form);
        switch (form.getOrDefault("form:action", "")) {
            case "json" -> json = true;
            case "fields" -> {
                requirePlugin();
                json = false;
            }
            case "save" -> save();
            default -> validate();
        }
    }

    private void read(Map<String, String> form) {
        json = form.containsKey(JSON);
        unread = form.getOrDefault(json ? JSON : LINES, "");
        config = new TreeMap<>();
        if (json) {
            config.putAll(ConfigText.read(unread));
        } else {
            form.forEach((field, value) -> {
                if (field.startsWith(VALUE) && (!value.isEmpty() || form.containsKey(EMPTY + field.substring(VALUE.length())))) {
                    config.put(field.substring(VALUE.length()), value.replace("\r\n", "\n"));
                }
            });
            config.putAll(ConfigText.readLines(unread));
        }
        unread = null;
        config.replaceAll(secrets::resolve);
        if (existing != null && !config.computeIfAbsent(ConfigText.NAME, key -> existing).equals(existing)) {
            String other = config.put(ConfigText.NAME, existing);
            throw new InputException(ConnectTexts.of("name.fixed", other));
        }
    }

    private void requirePlugin() {
        if (getPluginClass().isBlank()) {
            throw new InputException(ConnectTexts.of("plugin.missing"));
        }
    }

    private void validate() {
        requirePlugin();
        keys = FormLayout.byName(connectors.validate(config));
        validated = true;
    }

    private void save() {
        validate();
        if (!getInvalid().isEmpty()) {
            return;
        }
        validated = false; // Connect can still refuse it.
        if (existing == null) {
            config.put(ConfigText.NAME, getName().strip());
            connectors.create(config, isStopped());
        } else {
            connectors.update(existing, config);
        }
        notices.addAndRedirect(ConnectTexts.of(existing == null ? "done.created" : "done.updated", getName()),
                CurrentUrl.of("connector", "name", getName()));
    }

    /**
     * The definition with recommended values and the keys of transformations, which only validation returns. It gets no addresses or credentials,
     * so the plugin does not connect anywhere.
     */
    private Map<String, ConfigKey> describe() {
        Map<String, String> outline = new TreeMap<>(config);
        outline.keySet().removeIf(key -> !key.matches("connector\\.class|(key|value|header)\\.converter|(transforms|predicates)(\\.[^.]+\\.type)?"));
        try {
            return FormLayout.byName(connectors.validate(outline).stream().map(key -> key.withErrors(List.of())).toList());
        } catch (OperationException e) { // some plugins throw on an incomplete config
            return FormLayout.byName(connectors.definition(getPluginClass()));
        }
    }

    /** Without a definition, for example because the plugin was removed, the config can still be edited. */
    private Map<String, ConfigKey> keys() {
        if (keys == null) {
            try {
                keys = getPluginClass().isBlank() ? Map.of() : describe();
            } catch (OperationException e) {
                keys = Map.of();
            }
        }
        return keys;
    }

    /** Stored values are masked by Connect already, and must go back as they came. */
    private Map<String, String> shown() {
        Map<String, String> shown = new TreeMap<>(config);
        shown.replaceAll((key, value) -> FormLayout.isSecret(key, keys().get(key), value) && !value.equals(stored.get(key))
                && !value.equals(TypedSecrets.PLACEHOLDER) ? secrets.keep(key, value) : value);
        return shown;
    }

    /** False while Faces decodes a submitted form, which comes before the page is loaded. */
    public boolean isLoaded() {
        return config != null;
    }

    public List<FormLayout.Group> getGroups() {
        if (groups == null) {
            groups = FormLayout.of(keys(), shown());
        }
        return groups;
    }

    public String getJsonText() {
        return unread != null ? unread : ConfigText.write(shown());
    }

    public String getLines() {
        return unread != null ? unread : "";
    }

    /** The keys that validation refused. */
    public List<ConfigKey> getInvalid() {
        return validated ? keys.values().stream().filter(key -> !key.errors().isEmpty()).toList() : List.of();
    }

    /** Where the summary of errors links to. */
    public String anchor(ConfigKey key) {
        return json ? "json" : getGroups().stream().flatMap(group -> group.fields().stream()).filter(field -> field.key().name().equals(key.name()))
                .map(field -> "field-" + field.id()).findFirst().orElse("connector-name");
    }

    public boolean isValid() {
        return validated && getInvalid().isEmpty();
    }

    public boolean isJson() {
        return json;
    }

    public boolean isCreating() {
        return existing == null;
    }

    public boolean isStopped() {
        return Faces.getRequestParameter("form:stopped") != null;
    }

    public String getName() {
        return config.getOrDefault(ConfigText.NAME, "");
    }

    public String getPluginClass() {
        return config.getOrDefault(ConfigText.CLASS, "");
    }
}
