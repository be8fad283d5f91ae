package org.milena.setup.jms;

import static org.milena.setup.jms.JBossCli.quote;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.milena.setup.move.MovePlan.Journal;

/**
 * The Artemis that WildFly's applications use: the embedded servers, and the connections to a remote broker if the default factory is one of
 * them. The switch removes all of it from the configuration, so that nothing can keep sending there.
 */
final class Artemis {

    private static final String SUBSYSTEM = "/subsystem=messaging-activemq";

    private final Map<String, JsonNode> servers = new LinkedHashMap<>();
    private final List<Destination> destinations = new ArrayList<>();
    private final List<Factory> factories = new ArrayList<>();
    private final Set<String> adapters = new TreeSet<>();
    private final List<String> removals = new ArrayList<>();
    private final Set<String> removedNames = new TreeSet<>();
    private final boolean remote;
    private final String addressSettings;

    /**
     * A connection factory under one JNDI name.
     *
     * @param enlisted          whether it joins JTA transactions
     * @param localTransactions whether its sessions may be transacted outside of them
     */
    record Factory(String jndiName, boolean enlisted, boolean localTransactions, String clientId, int maxPoolSize) {

        Factory(String jndiName, boolean enlisted) {
            this(jndiName, enlisted, !enlisted, "", 0);
        }

        Factory named(String other) {
            return new Factory(other, enlisted, localTransactions, clientId, maxPoolSize);
        }
    }

    Artemis(JsonNode subsystem, String defaultFactory, Findings findings) {
        subsystem.path("server").properties().forEach(each -> servers.put(each.getKey(), each.getValue()));
        servers.forEach((name, server) -> {
            read(server, "jms-", findings);
            removals.add(SUBSYSTEM + "/server=" + quote(name) + ":remove");
            findings.change("remove the Artemis server " + name + " from the configuration; its files stay");
            for (String kind : List.of("divert", "bridge", "cluster-connection", "ha-policy")) {
                refuseAny(server, kind, findings);
            }
            if (!server.path("incoming-interceptors").isEmpty() || !server.path("outgoing-interceptors").isEmpty()) {
                findings.refuse("The Artemis server " + name + " has interceptors, which cannot be carried over. Replace or remove them first.");
            }
        });
        addressSettings = AddressSettings.of(servers.values(), findings);
        List<String> external = List.of("external-jms-queue", "external-jms-topic", "pooled-connection-factory", "connection-factory");
        remote = external.stream().flatMap(kind -> subsystem.path(kind).properties().stream())
                .anyMatch(each -> entries(each.getValue()).contains(defaultFactory));
        if (remote) {
            read(subsystem, "external-jms-", findings);
            findings.change("remove the factories and destinations of the remote Artemis from the configuration");
            findings.differs("The address settings of the remote Artemis cannot be read. Each destination gets a dead-letter queue of its own and "
                    + "no expiry queue, unless you set the system property " + AddressSettings.PROPERTY + ".");
        }
        for (String kind : external) {
            subsystem.path(kind).fieldNames().forEachRemaining(name -> {
                if (remote) {
                    removals.add(SUBSYSTEM + "/" + kind + "=" + quote(name) + ":remove");
                } else {
                    findings.note("The " + kind + " " + name + " belongs to a remote Artemis that is not the default provider, and stays there.");
                }
            });
        }
        if (!removals.isEmpty()) {
            refuseAny(subsystem, "jms-bridge", findings);
            findings.note("Artemis' logins and roles are not copied. Milena has ACLs.");
        }
    }

    /** WildFly binds a relative name under {@code java:/}. */
    static String absolute(String jndiName) {
        return jndiName.startsWith("java:") ? jndiName : "java:/" + jndiName.replaceFirst("^/", "");
    }

    boolean isRemote() {
        return remote;
    }

    List<Destination> destinations() {
        return destinations;
    }

    List<Factory> factories() {
        return factories;
    }

    Set<String> adapters() {
        return adapters;
    }

    List<String> removals() {
        return removals;
    }

    /** The JNDI names that are not bound again. */
    Set<String> removedNames() {
        return removedNames;
    }

    /** The value for {@link AddressSettings#PROPERTY}; empty if there are none. */
    String addressSettings() {
        return addressSettings;
    }

    /** A factory of an embedded server may lead to another broker, and would lead to Milena afterwards. */
    void refuseOtherBrokers(Set<String> outboundSocketBindings, Findings findings) {
        for (JsonNode server : servers.values()) {
            Set<String> outbound = new TreeSet<>();
            Stream.of("connector", "http-connector", "remote-connector").flatMap(kind -> server.path(kind).properties().stream())
                    .filter(each -> outboundSocketBindings.contains(each.getValue().path("socket-binding").asText()))
                    .forEach(each -> outbound.add(each.getKey()));
            Stream.of("pooled-connection-factory", "connection-factory").flatMap(kind -> server.path(kind).properties().stream())
                    .filter(each -> !removedNames.containsAll(entries(each.getValue())))
                    .filter(each -> each.getValue().path("connectors").valueStream().map(JsonNode::asText).anyMatch(outbound::contains))
                    .forEach(each -> findings.abandons("The factory " + each.getKey() + " has a connector to another broker, but would lead to "
                            + "Milena. Move it out of the server, to the top level of the subsystem"));
        }
    }

    /**
     * @param resolver returns the directory that a path of the management model names
     * @return the journals to move; none unless {@code moves}
     */
    List<Journal> readBacklog(JBossCli cli, boolean moves, Function<JsonNode, Path> resolver, Findings findings) throws IOException {
        if (remote) {
            findings.abandons("The messages of a remote Artemis cannot be counted from here. Drain it and remove its factories");
        }
        List<Journal> journals = new ArrayList<>();
        for (Map.Entry<String, JsonNode> each : servers.entrySet()) {
            JsonNode server = each.getValue();
            boolean hasFiles = server.path("persistence-enabled").asBoolean(true) && !server.hasNonNull("journal-datasource");
            Map<String, Long> counts = new ArtemisBacklog(cli, SUBSYSTEM + "/server=" + quote(each.getKey()), findings).read(moves && hasFiles);
            if (moves && hasFiles) {
                journals.add(new Journal(directory(server, "bindings", "bindings", resolver), directory(server, "journal", "journal", resolver),
                        directory(server, "large-messages", "largemessages", resolver), directory(server, "paging", "paging", resolver), counts));
            } else if (moves) {
                findings.note("The Artemis server " + each.getKey() + " has no journal in files, so its messages cannot be moved.");
            } else if (hasFiles) {
                findings.note("--move-messages copies the messages and durable subscriptions of Artemis to Milena.");
            }
        }
        return journals;
    }

    private static String directory(JsonNode server, String kind, String defaultName, Function<JsonNode, Path> resolver) {
        JsonNode configured = server.path("path").path(kind + "-directory");
        JsonNode path = JBossCli.JSON.createObjectNode().put("path", configured.path("path").asText("activemq/" + defaultName))
                .put("relative-to", configured.path("relative-to").asText("jboss.server.data.dir"));
        return resolver.apply(path).toString();
    }

    boolean isEmbedded() {
        return !servers.isEmpty();
    }

    private void read(JsonNode parent, String prefix, Findings findings) {
        for (String kind : List.of("queue", "topic")) {
            parent.path(prefix + kind).properties().forEach(each -> {
                String name = each.getKey().replaceFirst("^jms\\." + kind + "\\.", "");
                entries(each.getValue()).forEach(entry -> destinations.add(new Destination(entry, name, kind.equals("queue"))));
                if (each.getValue().hasNonNull("selector")) {
                    findings.refuse("The queue " + each.getKey() + " has a selector, which Milena's queues lack. Move it to the receivers.");
                }
            });
        }
        parent.path("pooled-connection-factory").properties().forEach(each -> {
            adapters.add(ApplicationRules.withoutSuffix(each.getKey()));
            readFactory(each.getValue(), !each.getValue().path("transaction").asText().equals("none"), findings);
        });
        parent.path("connection-factory").forEach(each -> readFactory(each, false, findings));
    }

    private void readFactory(JsonNode factory, boolean enlisted, Findings findings) {
        for (String entry : entries(factory)) {
            if (entry.startsWith("java:jboss/exported/")) {
                removedNames.add(entry);
                findings.note(entry + " is removed. Remote clients need Milena's JMS client and its MilenaConnectionFactory.");
            } else {
                factories.add(new Factory(entry, enlisted, !enlisted || factory.path("allow-local-transactions").asBoolean(),
                        factory.path("client-id").asText(""), factory.path("max-pool-size").asInt(0)));
                if (factory.hasNonNull("group-id") || factory.path("auto-group").asBoolean()) {
                    findings.refuse("The factory " + entry + " puts its messages into a group. Remove that, and let the senders set JMSXGroupID.");
                }
                if (factory.path("pre-acknowledge").asBoolean()) {
                    findings.differs("The factory " + entry + " has pre-acknowledge. Milena redelivers a message that is not acknowledged.");
                }
            }
        }
    }

    private static void refuseAny(JsonNode parent, String kind, Findings findings) {
        parent.path(kind).fieldNames().forEachRemaining(name ->
                findings.refuse("Artemis has the " + kind + " " + name + ", which cannot be carried over. Replace or remove it first."));
    }

    static List<String> entries(JsonNode resource) {
        List<String> entries = new ArrayList<>();
        resource.path("entries").forEach(each -> entries.add(absolute(each.asText())));
        return entries;
    }
}
