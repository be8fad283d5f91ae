package org.milena.web.migration;

import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.Serializable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The first two steps of a migration: the source, then its topics and groups. The passwords stay on the server between them. */
@Named
@ViewScoped
public class MigrationWizard implements Serializable {

    private static final long serialVersionUID = 1L;
    private static final List<String> FIELDS = List.of("bootstrapServers", "securityProtocol", "saslMechanism", "username", "trustedCertificates",
            "clientCertificate", "registryUrl", "registryUsername");

    @Inject
    private transient Migrations migrations;
    @Inject
    private Notices notices;

    private final HashMap<String, String> source = new HashMap<>();
    /** Null during the first step. */
    private Inventory inventory;
    private BitSet topics = new BitSet();
    private BitSet groups = new BitSet();
    private boolean schemas;
    private String name = "kafka";

    public void submit() {
        Map<String, String> form = Faces.getRequestParameterMap();
        switch (Faces.isPostback() ? form.getOrDefault("wizard:action", "") : "") {
            case "inspect" -> inspect(form);
            case "back" -> inventory = null;
            case "start" -> start(form);
            default -> {
                // Only shows the page.
            }
        }
    }

    private void inspect(Map<String, String> form) {
        inventory = null;
        Map<String, String> previous = Map.copyOf(source);
        source.clear();
        FIELDS.forEach(field -> source.put(field, form.getOrDefault("source:" + field, "").strip()));
        readPassword(form, previous, "password", "username");
        readPassword(form, previous, "clientKey", "clientCertificate");
        readPassword(form, previous, "registryPassword", "registryUsername");
        if (!source.get("securityProtocol").startsWith("SASL")) {
            source.keySet().removeAll(List.of("saslMechanism", "username", "password"));
        }
        if (!source.get("securityProtocol").endsWith("SSL")) {
            source.keySet().removeAll(List.of("trustedCertificates", "clientCertificate", "clientKey"));
        }
        source.values().removeIf(String::isEmpty);
        inventory = migrations.inspect(source);
        topics = new BitSet();
        for (int i = 0; i < inventory.topics().size(); i++) {
            topics.set(i, inventory.topics().get(i).problem().isEmpty());
        }
        groups = new BitSet();
        groups.set(0, inventory.groups().size());
        schemas = inventory.hasSchemas();
    }

    /** No page contains a secret, so an empty field keeps the one that was entered for the same user or certificate. */
    private void readPassword(Map<String, String> form, Map<String, String> previous, String field, String user) {
        String typed = form.getOrDefault("source:" + field, "");
        source.put(field, typed.isEmpty() && source.get(user).equals(previous.get(user)) ? previous.getOrDefault(field, "") : typed);
    }

    private void start(Map<String, String> form) {
        if (inventory == null) {
            throw new InputException(Texts.of("Migration", "source.again"));
        }
        name = form.getOrDefault("wizard:name", "").strip();
        topics = selection(form.get("wizard:topics"), inventory.topics().size());
        groups = selection(form.get("wizard:groups"), inventory.groups().size());
        schemas = form.containsKey("wizard:schemas");
        if (topics.isEmpty()) {
            throw new InputException(Texts.of("Migration", "topics.missing"));
        }
        migrations.start(name, source, topics.stream().mapToObj(i -> inventory.topics().get(i).name()).toList(),
                groups.stream().mapToObj(i -> inventory.groups().get(i).name()).toList(), schemas);
        source.clear();
        inventory = null;
        notices.addAndRedirect(Texts.of("Migration", "done.started"), CurrentUrl.of("migration-progress", "name", name));
    }

    /** The rows' numbers come in one parameter, because servers limit how many parameters a form can have. */
    private static BitSet selection(String numbers, int rows) {
        BitSet selected = new BitSet();
        Arrays.stream(numbers == null ? new String[0] : numbers.split(",")).filter(number -> number.matches("\\d{1,9}")).mapToInt(Integer::parseInt)
                .filter(row -> row < rows).forEach(selected::set);
        return selected;
    }

    /** A field of the source, other than a password. */
    public String value(String field) {
        return FIELDS.contains(field) ? source.getOrDefault(field, "") : "";
    }

    public boolean has(String field) {
        return source.containsKey(field);
    }

    public Inventory getInventory() {
        return inventory;
    }

    public boolean isTopicSelected(int row) {
        return topics.get(row);
    }

    public boolean isGroupSelected(int row) {
        return groups.get(row);
    }

    public boolean isSchemas() {
        return schemas;
    }

    public String getName() {
        return name;
    }
}
