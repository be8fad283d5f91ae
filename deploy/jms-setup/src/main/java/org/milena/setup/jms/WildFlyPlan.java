package org.milena.setup.jms;

import static org.milena.setup.jms.JBossCli.quote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.setup.jms.Artemis.Factory;

/** The operations that a WildFly's configuration lacks for Milena to be its provider. A new installation's {@code standalone.xml} lacks none. */
final class WildFlyPlan {

    static final String RAR = "milena-jms.rar";
    private static final String DEFAULT_FACTORY = "java:jboss/DefaultJMSConnectionFactory";
    /** The second activation of the adapter, for the factories that stay out of JTA transactions. */
    private static final String LOCAL = "milena-jms-local";

    private final List<String> operations = new ArrayList<>();
    private final Map<String, JsonNode> subsystems;
    private final Findings findings;
    private final Artemis artemis;
    private final JsonNode adapters;

    WildFlyPlan(Map<String, JsonNode> subsystems, Set<String> extensions, List<Destination> destinations, Findings findings) {
        this.subsystems = subsystems;
        this.findings = findings;
        for (String required : List.of("ee", "ejb3", "naming", "resource-adapters")) {
            if (!subsystems.containsKey(required)) {
                throw new SwitchException("The server lacks the subsystem " + required + ". Use standalone.xml or standalone-full.xml.");
            }
        }
        adapters = subsystem("resource-adapters").path("resource-adapter");
        String defaultFactory = subsystem("ee").at("/service/default-bindings/jms-connection-factory").asText("");
        artemis = new Artemis(subsystem("messaging-activemq"), defaultFactory, findings);
        operations.addAll(artemis.removals());
        addSubsystem("messaging-activemq", "org.wildfly.extension.messaging-activemq", extensions, "jakarta.jms and JMSContext");
        addSubsystem("milena-jms", WildFlyModule.NAME, extensions, "the destinations and factories that applications define");
        activate(RAR, "XATransaction");
        activate(LOCAL, "NoTransaction");
        bindFactories();
        bindDestinations(destinations);
        setDefaults(defaultFactory);
    }

    List<String> operations() {
        return operations;
    }

    Artemis artemis() {
        return artemis;
    }

    /** The JNDI names that the server binds besides those of the old provider. */
    Set<String> otherNames() {
        Set<String> names = new HashSet<>(adapters.findValuesAsText("jndi-name"));
        subsystem("naming").path("binding").fieldNames().forEachRemaining(names::add);
        Stream.of("external-jms-queue", "external-jms-topic").flatMap(kind -> subsystem("messaging-activemq").path(kind).valueStream())
                .forEach(each -> names.addAll(Artemis.entries(each)));
        return names;
    }

    /** Whether the transaction manager has the node identifier that every stock WildFly has. */
    boolean hasDefaultNodeIdentifier() {
        return subsystem("transactions").path("node-identifier").asText("1").equals("1");
    }

    private void addSubsystem(String name, String extension, Set<String> extensions, String purpose) {
        if (!extensions.contains(extension)) {
            operations.add("/extension=" + extension + ":add");
        }
        if (!subsystems.containsKey(name)) {
            add("add the subsystem " + name + ", for " + purpose, "/subsystem=" + name + ":add");
        }
    }

    private void activate(String id, String transactions) {
        if (!adapters.has(id)) {
            add("activate the adapter as " + id, adapter(id) + ":add(archive=" + RAR + ",transaction-support=" + transactions + ")");
        }
    }

    /** Only a real binding makes applications wait for the adapter at boot, so an alias is used only for another name of the default factory. */
    private void bindFactories() {
        Set<String> bound = new HashSet<>();
        for (String id : List.of(RAR, LOCAL)) {
            adapters.path(id).path("connection-definitions").forEach(each -> bound.add(each.path("jndi-name").asText()));
        }
        subsystem("naming").path("binding").properties().stream().filter(each -> each.getValue().path("lookup").asText().equals(DEFAULT_FACTORY))
                .forEach(each -> bound.add(each.getKey()));
        List<Factory> wanted = new ArrayList<>(artemis.factories());
        wanted.addAll(List.of(new Factory(DEFAULT_FACTORY, true), new Factory("java:/JmsXA", true), new Factory("java:/ConnectionFactory", false)));
        Factory standard = wanted.stream().filter(each -> each.jndiName().equals(DEFAULT_FACTORY)).findFirst().orElseThrow();
        for (Factory factory : wanted) {
            String name = factory.jndiName();
            if (!bound.add(name)) {
                continue;
            }
            requireFree(name);
            String description = "bind " + name + " to a factory that " + (factory.enlisted() ? "joins" : "stays out of") + " JTA transactions";
            if (name.equals("java:/JmsXA") && factory.equals(standard.named(name))) {
                add(description, "/subsystem=naming/binding=" + quote(name) + ":add(binding-type=lookup,lookup=" + quote(DEFAULT_FACTORY) + ")");
                continue;
            }
            String address = adapter(factory.enlisted() ? RAR : LOCAL) + "/connection-definitions=" + quote(name);
            String poolSize = factory.maxPoolSize() > 0 ? ",max-pool-size=" + factory.maxPoolSize() : "";
            // The adapter registers itself for recovery. Without no-recovery, WildFly would warn that recovery is disabled.
            add(description, address + ":add(class-name=org.milena.jms.ra.JmsManagedConnectionFactory,security-application=true,jndi-name="
                    + quote(name) + poolSize + (factory.enlisted() ? ",no-recovery=true" : ",use-ccm=false") + ")");
            if (factory.localTransactions()) {
                operations.add(address + property("allowLocalTransactions", "true"));
            }
            if (!factory.clientId().isEmpty()) {
                operations.add(address + property("clientId", factory.clientId()));
            }
        }
    }

    private void bindDestinations(List<Destination> given) {
        List<Destination> bound = new ArrayList<>();
        adapters.path(RAR).path("admin-objects").forEach(each -> bound.add(Destination.ofClass(each.path("jndi-name").asText(),
                each.at("/config-properties/Name/value").asText(), each.path("class-name").asText())));
        List<Destination> wanted = Stream.concat(artemis.destinations().stream(),
                given.stream().map(each -> new Destination(Artemis.absolute(each.jndiName()), each.name(), each.queue()))).toList();
        for (Destination each : Destination.missing(bound, wanted, findings)) {
            requireFree(each.jndiName());
            String address = adapter(RAR) + "/admin-objects=" + quote(each.jndiName());
            add("bind " + each.jndiName() + " to the " + each,
                    address + ":add(class-name=" + each.className() + ",jndi-name=" + quote(each.jndiName()) + ")");
            operations.add(address + property("Name", each.name()));
        }
    }

    private void setDefaults(String defaultFactory) {
        if (!defaultFactory.equals(DEFAULT_FACTORY)) {
            if (!defaultFactory.isEmpty() && artemis.factories().stream().noneMatch(each -> each.jndiName().equals(defaultFactory))) {
                refuseUnknownProvider("The default factory " + defaultFactory);
            }
            add("make Milena the default connection factory",
                    "/subsystem=ee/service=default-bindings:write-attribute(name=jms-connection-factory,value=" + quote(DEFAULT_FACTORY) + ")");
        }
        String adapter = ApplicationRules.withoutSuffix(subsystem("ejb3").path("default-resource-adapter-name").asText("activemq-ra"));
        if (!adapter.equals(ApplicationRules.ADAPTER)) {
            if (!adapter.equals("activemq-ra") && !adapter.contains("milena-connector") && !artemis.adapters().contains(adapter)) {
                refuseUnknownProvider("The default adapter " + adapter);
            }
            add("make Milena the default adapter of message-driven beans",
                    "/subsystem=ejb3:write-attribute(name=default-resource-adapter-name,value=" + RAR + ")");
        }
        if (!subsystem("ejb3").hasNonNull("default-mdb-instance-pool") && subsystem("ejb3").at("/strict-max-bean-instance-pool")
                .has("mdb-strict-max-pool")) {
            add("pool message-driven beans", "/subsystem=ejb3:write-attribute(name=default-mdb-instance-pool,value=mdb-strict-max-pool)");
        }
    }

    private void refuseUnknownProvider(String subject) {
        findings.refuse(subject + " belongs to a provider whose messages and JNDI names this command cannot read. "
                + "Drain that provider, and remove it and this default from the configuration.");
    }

    private void requireFree(String jndiName) {
        boolean taken = subsystem("naming").path("binding").has(jndiName) || adapters.findValuesAsText("jndi-name").contains(jndiName)
                || !artemis.isRemote() && Stream.of("pooled-connection-factory", "connection-factory", "external-jms-queue", "external-jms-topic")
                        .flatMap(kind -> subsystem("messaging-activemq").path(kind).properties().stream())
                        .anyMatch(each -> Artemis.entries(each.getValue()).contains(jndiName));
        if (taken) {
            findings.refuse(jndiName + " is bound to something else. Remove or rename that binding.");
        }
    }

    private void add(String description, String operation) {
        findings.change(description);
        operations.add(operation);
    }

    private JsonNode subsystem(String name) {
        return subsystems.getOrDefault(name, MissingNode.getInstance());
    }

    private static String adapter(String id) {
        return "/subsystem=resource-adapters/resource-adapter=" + id;
    }

    private static String property(String name, String value) {
        return "/config-properties=" + name + ":add(value=" + quote(value) + ")";
    }
}
