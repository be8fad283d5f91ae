package org.milena.setup.jms;

import static org.milena.setup.jms.ApplicationRules.ADAPTER;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code asadmin} commands that a domain lacks for Milena to be its provider. */
final class PayaraPlan {

    static final String OLD_ADAPTER = "jmsra";
    private static final String DEFAULT_FACTORY = "jms/__defaultConnectionFactory";
    private static final String DEAD_MESSAGE_QUEUE = "mq.sys.dmq";
    private static final String DEFAULT_POOL_SIZE = "32";
    private static final String DEFAULT_ADAPTER_PROPERTY = "com.sun.enterprise.connectors.inbound.ramid";

    private final List<List<String>> commands = new ArrayList<>();
    private final Set<String> pools = new HashSet<>();
    private final List<Destination> wanted = new ArrayList<>();
    private final Xml domain;
    private final Findings findings;

    PayaraPlan(Xml domain, Options options, Findings findings) {
        this.domain = domain;
        this.findings = findings;
        if (domain.all("server").size() > 1) {
            findings.refuse("The domain has further instances, whose OpenMQ brokers this command cannot check. It supports only a single server.");
        }
        domain.all("connector-connection-pool").forEach(each -> pools.add(each.attribute("name")));
        setFirst(options.missingProperties(this::property, hasApplication("milena"), findings));
        if (!hasApplication(ADAPTER)) {
            add("deploy " + options.rar, "deploy", "--name", ADAPTER, options.rar.toAbsolutePath().toString());
        }
        moveFactories();
        bindDestinations(options.destinations());
        setDefaults();
    }

    List<List<String>> commands() {
        return commands;
    }

    /** Sets system properties before the adapter is deployed. */
    void setFirst(Map<String, String> systemProperties) {
        systemProperties.forEach((name, value) -> commands.add(0, List.of("create-system-properties", properties(Map.of(name, value)))));
    }

    /** The value of a system property, or the empty string. */
    String property(String name) {
        return systemProperty(name).stream().findFirst().orElse("");
    }

    boolean hasApplication(String name) {
        return !domain.all("application", "name", name).isEmpty();
    }

    /** The destinations that the plan binds to Milena. */
    List<Destination> destinations() {
        return wanted;
    }

    /** OpenMQ has one queue for dead and expired messages. It is carried over only if something can receive from it. */
    String addressSettings(List<Application> applications) {
        boolean isUsed = wanted.stream().anyMatch(each -> each.name().equals(DEAD_MESSAGE_QUEUE)) || applications.stream()
                .flatMap(each -> each.beans().stream()).anyMatch(each -> DEAD_MESSAGE_QUEUE.equals(each.properties(true).get("destination")));
        return isUsed ? "#:dead-letter-address=" + DEAD_MESSAGE_QUEUE + ",expiry-address=" + DEAD_MESSAGE_QUEUE : "";
    }

    Xml jmsService() {
        return domain.all("config", "name", "server-config").stream().flatMap(each -> each.all("jms-service").stream()).findFirst()
                .orElseThrow(() -> new SwitchException("The domain has no jms-service. Jakarta Messaging needs Payara's full profile."));
    }

    boolean hasOpenMq() {
        return !jmsService().attribute("type").equals("DISABLED");
    }

    /** The values that the domain gives a system property, as a property or as a JVM option. */
    private List<String> systemProperty(String name) {
        return Stream.concat(domain.all("system-property", "name", name).stream().map(each -> each.attribute("value")),
                domain.all("jvm-options").stream().map(each -> each.element().getTextContent().strip())
                        .filter(each -> each.contains("-D" + name + "=")).map(each -> each.substring(each.indexOf('=') + 1))).toList();
    }

    private void moveFactories() {
        // Payara creates this resource only together with its own jms-service.
        if (domain.all("connector-resource", "jndi-name", DEFAULT_FACTORY).isEmpty()) {
            String pool = ADAPTER + "/default";
            if (pools.add(pool)) {
                commands.add(poolCommand(pool, "jakarta.jms.ConnectionFactory", "XATransaction", DEFAULT_POOL_SIZE, ""));
            }
            add("bind " + DEFAULT_FACTORY + " to a factory of Milena", "create-connector-resource", "--poolname", pool, DEFAULT_FACTORY);
        }
        for (Xml resource : domain.all("connector-resource")) {
            for (Xml pool : domain.all("connector-connection-pool", "name", resource.attribute("pool-name"))) {
                String adapter = pool.attribute("resource-adapter-name");
                if (adapter.equals(OLD_ADAPTER)) {
                    moveFactory(resource.attribute("jndi-name"), pool);
                } else if (!adapter.equals(ADAPTER) && resource.attribute("jndi-name").equals(DEFAULT_FACTORY)) {
                    refuseUnknownProvider(adapter);
                }
            }
        }
    }

    private void moveFactory(String jndiName, Xml old) {
        if (!old.property("AddressList").isEmpty() && !old.property("AddressList").matches("(mq://)?localhost(:\\d+)?/?")) {
            findings.abandons(jndiName + " leads to the OpenMQ at " + old.property("AddressList") + ", whose messages cannot be counted. "
                    + "Drain it and remove the address");
        }
        if (old.attribute("transaction-support").equals("LocalTransaction")) {
            findings.refuse(jndiName + " has the transaction support LocalTransaction, which Milena's adapter lacks. Set it to XATransaction.");
        }
        String pool = ADAPTER + "/" + old.attribute("name");
        if (pools.add(pool)) {
            commands.add(poolCommand(pool, old.attribute("connection-definition-name"), old.attribute("transaction-support", "XATransaction"),
                    old.attribute("max-pool-size", DEFAULT_POOL_SIZE), old.property("ClientId")));
        }
        add("bind " + jndiName + " to a factory of Milena", "set", "resources.connector-resource." + dotted(jndiName) + ".pool-name=" + pool);
    }

    private static List<String> poolCommand(String name, String factoryInterface, String transactions, String maxSize, String clientId) {
        List<String> command = new ArrayList<>(List.of("create-connector-connection-pool", "--raname", ADAPTER, "--connectiondefinition",
                factoryInterface, "--transactionsupport", transactions, "--steadypoolsize", "0", "--maxpoolsize", maxSize));
        if (!clientId.isEmpty()) {
            command.addAll(List.of("--property", properties(Map.of("clientId", clientId))));
        }
        command.add(name);
        return command;
    }

    private void bindDestinations(List<Destination> given) {
        List<Destination> bound = domain.all("admin-object-resource", "res-adapter", ADAPTER).stream().map(PayaraPlan::destination).toList();
        Map<String, Destination> old = new LinkedHashMap<>();
        domain.all("admin-object-resource", "res-adapter", OLD_ADAPTER).forEach(each -> old.put(each.attribute("jndi-name"), destination(each)));
        wanted.addAll(old.values());
        wanted.addAll(given);
        for (Destination each : Destination.missing(bound, wanted, findings)) {
            if (each.name().isEmpty()) {
                findings.refuse(each.jndiName() + " has no property Name. Set it to the name of the destination.");
            } else if (old.containsKey(each.jndiName())) {
                commands.add(List.of("delete-admin-object", each.jndiName()));
            } else if (!domain.all("*", "jndi-name", each.jndiName()).isEmpty()) {
                findings.refuse(each.jndiName() + " is bound to something else. Remove or rename that resource.");
            }
            add("bind " + each.jndiName() + " to the " + each, "create-admin-object", "--raname", ADAPTER, "--restype", each.interfaceName(),
                    "--classname", each.className(), "--property", properties(Map.of("Name", each.name())), each.jndiName());
        }
    }

    private void setDefaults() {
        List<String> current = systemProperty(DEFAULT_ADAPTER_PROPERTY);
        for (String adapter : current) {
            if (!Set.of(ADAPTER, OLD_ADAPTER, "milena-connector").contains(adapter)) {
                refuseUnknownProvider(adapter);
            }
        }
        if (!current.contains(ADAPTER)) {
            add("make Milena the default adapter of message-driven beans", "create-system-properties", DEFAULT_ADAPTER_PROPERTY + "=" + ADAPTER);
        }
        if (hasOpenMq()) {
            add("disable OpenMQ; its files stay", "set", "configs.config.server-config.jms-service.type=DISABLED");
        }
    }

    private void refuseUnknownProvider(String adapter) {
        findings.refuse("The default provider is " + adapter + ", whose messages and JNDI names this command cannot read. "
                + "Drain that provider, and remove it and its defaults from the domain.");
    }

    private void add(String description, String... command) {
        findings.change(description);
        commands.add(List.of(command));
    }

    private static Destination destination(Xml resource) {
        String name = resource.property("Name").isEmpty() ? resource.property("imqDestinationName") : resource.property("Name");
        return new Destination(resource.attribute("jndi-name"), name, resource.attribute("res-type").endsWith("Queue"));
    }

    private static String properties(Map<String, String> properties) {
        return properties.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue().replaceAll("[\\\\:=\"]", "\\\\$0"))
                .collect(Collectors.joining(":"));
    }

    private static String dotted(String name) {
        return name.replace(".", "\\.");
    }
}
