package org.milena.setup.jms;

import static org.milena.setup.jms.ApplicationRules.ADAPTER;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.milena.setup.jms.Application.Bean;
import org.milena.setup.jms.Application.Definition;
import org.milena.setup.jms.Mentions.Kind;
import org.milena.setup.jms.Mentions.Mention;

/**
 * Finds what works with the old provider, and would fail or behave differently with Milena. What is certain is refused. What depends on whether
 * some code runs, such as a library's, is only listed.
 */
final class SwitchRules {

    /** The properties with which a definition of a factory names a broker of the old provider. */
    private static final Set<String> ADDRESS_PROPERTIES = Set.of("connectors", "discovery-group", "addressList", "AddressList");

    private final boolean payara;
    private final AdapterChecks adapter;
    private final SystemProperties properties;
    private final Findings findings;
    private final Set<String> bound = new HashSet<>();
    /** The first bean of each durable subscription, by client id and name. */
    private final Map<List<String>, String> subscribers = new HashMap<>();

    SwitchRules(boolean payara, AdapterChecks adapter, SystemProperties properties, Findings findings) {
        this.payara = payara;
        this.adapter = adapter;
        this.properties = properties;
        this.findings = findings;
    }

    /**
     * @param destinations those that the server binds to Milena
     * @param otherNames   the other JNDI names that the server binds
     * @param removedNames the JNDI names that end with the old provider
     */
    void check(List<Application> applications, List<Destination> destinations, Set<String> otherNames, Set<String> removedNames) {
        otherNames.forEach(name -> bound.add(Artemis.absolute(name)));
        for (Destination each : destinations) {
            bound.add(Artemis.absolute(each.jndiName()));
            checkName("The " + each, each.queue(), each.name());
        }
        applications.stream().flatMap(this::definitions).forEach(each -> bound.add(Artemis.absolute(each.jndiName())));
        for (Application application : applications) {
            definitions(application).filter(each -> isMilenas(each.adapter())).forEach(each -> check(application.name(), each));
            application.beans().stream().filter(each -> each.messageListener() && isMilenas(payara ? each.payaraAdapter() : each.wildFlyAdapter()))
                    .forEach(each -> check(application.name() + ": the bean " + each.name(), each));
            application.mentions().forEach(each -> check(application, each, removedNames));
        }
    }

    private Stream<Definition> definitions(Application application) {
        return Stream.concat(application.definitions().stream(), payara ? Stream.empty() : application.artemisDestinations().stream());
    }

    private static boolean isMilenas(String adapterName) {
        return adapterName.isEmpty() || ApplicationRules.withoutSuffix(adapterName).equals(ADAPTER);
    }

    private void checkName(String subject, boolean queue, String name) {
        if (!name.isEmpty() && !isExpression(name)) {
            adapter.destination(queue, name).ifPresent(cause -> findings.refuse(subject + " has a name that cannot stay. " + cause + "."));
        }
    }

    private void check(String application, Definition definition) {
        String subject = application + ": the definition of " + definition.jndiName();
        if (!definition.factory()) {
            checkName(subject, definition.interfaceName().endsWith("Queue"), definition.destinationName());
        }
        if (definition.properties().contains("selector")) {
            findings.refuse(subject + " has a selector, which Milena's queues lack. Move it to the receivers.");
        } else if (definition.adapter().isEmpty() && !definition.properties().isEmpty()) {
            boolean hasAddress = definition.properties().stream().anyMatch(ADDRESS_PROPERTIES::contains);
            findings.differs(subject + " has the properties " + new TreeSet<>(definition.properties()) + ". Milena ignores those of the old provider"
                    + (hasAddress ? ", so the factory leads to Milena whichever broker they name." : "."));
        }
    }

    private void check(String subject, Bean bean) {
        Map<String, String> all = bean.properties(payara);
        Map<String, String> known = bean.properties(payara);
        // Only the server can resolve an expression. Any subscription name is valid.
        known.computeIfPresent("subscriptionName", (name, value) -> value.replace("${", ""));
        known.values().removeIf(SwitchRules::isExpression);
        adapter.bean(known).ifPresent(cause -> findings.refuse(subject + " could not be deployed: " + cause + "."));
        List<String> unknown = adapter.unknownProperties(all).stream().filter(name -> !name.equals("resourceAdapter")).toList();
        if (!unknown.isEmpty()) {
            findings.differs(subject + " has the activation properties " + unknown + ", which Milena ignores.");
        }
        checkDestination(subject, all, bean.mapped());
        checkSubscription(subject, all);
    }

    /** Artemis creates a destination for a JNDI name that is not bound. Milena does that only for a name without a path, and with a type. */
    private void checkDestination(String subject, Map<String, String> activation, boolean mapped) {
        String name = activation.getOrDefault("destinationLookup", activation.getOrDefault("destination", "")).strip();
        boolean looksUp = activation.containsKey("destinationLookup") || !activation.getOrDefault("useJNDI", "").strip().equalsIgnoreCase("false");
        if (name.isEmpty() || isExpression(name) || (looksUp && (mapped || mayBeBound(name)))) {
            return;
        }
        boolean queue = !activation.getOrDefault("destinationType", "").endsWith("Topic");
        if (!looksUp || (activation.containsKey("destinationType") && !name.matches(".*[/:].*"))) {
            checkName(subject + " has a destination that", queue, name);
        } else {
            findings.refuse(subject + " receives from " + name + ", which nothing binds. Pass " + (queue ? "--queue " : "--topic ") + name + "="
                    + name.substring(name.lastIndexOf('/') + 1) + ".");
        }
    }

    /** A name of the application may be a reference, and one below a bound name may be in an external context. */
    private boolean mayBeBound(String name) {
        String absolute = Artemis.absolute(name);
        return name.matches("java:(comp|module|app)/.*") || bound.stream().anyMatch(each -> each.equals(absolute) || absolute.startsWith(each + "/"));
    }

    /** The old provider may have told two such subscriptions apart by the client id of a factory, or by the bean. */
    private void checkSubscription(String subject, Map<String, String> activation) {
        boolean durable = activation.getOrDefault("subscriptionDurability", "").strip().equalsIgnoreCase("Durable");
        boolean meantToShare = activation.getOrDefault("shareSubscriptions", "").strip().equalsIgnoreCase("true");
        if (durable && !meantToShare && activation.containsKey("subscriptionName")) {
            String other = subscribers.putIfAbsent(List.of(activation.getOrDefault("clientId", ""), activation.get("subscriptionName")), subject);
            if (other != null) {
                findings.refuse(subject + " would share its durable subscription with " + other + ". Give one of them another clientId or "
                        + "subscriptionName, or set shareSubscriptions to true.");
            }
        }
    }

    private void check(Application application, Mention mention, Set<String> removedNames) {
        String subject = application.name() + ": " + mention.file();
        boolean strict = !properties.value(SystemProperties.STRICT).equalsIgnoreCase("false");
        String lenient = strict && !mention.isInLibrary() ? " To switch anyway, set the system property " + SystemProperties.STRICT + "=false." : "";
        if (mention.kind() == Kind.EXPORTED_NAME && removedNames.contains(mention.text())) {
            report(mention, true, subject + " uses " + mention.text() + ", which is removed. Use java:/ConnectionFactory or java:/JmsXA.");
        } else if (mention.kind() == Kind.PROVIDER_API) {
            report(mention, strict, subject + " uses classes of " + mention.text().replace('/', '.') + ", but the server's factories, destinations "
                    + "and messages will be Milena's. Use only jakarta.jms with them." + lenient);
        } else if (mention.kind() == Kind.PROVIDER_PROPERTY) {
            adapter.messageProperty(mention.text())
                    .ifPresent(cause -> report(mention, strict, subject + " uses the property " + mention.text() + ". " + cause + "." + lenient));
        } else if (mention.kind() == Kind.ARTEMIS_ADDRESS) {
            findings.differs(subject + " has the text " + mention.text() + ". As the name of a destination, Milena needs it without the prefix.");
        } else if (mention.kind() == Kind.OBJECT_MESSAGE && properties.value(SystemProperties.ALLOWED_PACKAGES).isEmpty()) {
            report(mention, true, subject + " uses ObjectMessage, and Milena deserializes only the JDK's value types by default. Set the system "
                    + "property " + SystemProperties.ALLOWED_PACKAGES + " to the packages of the objects, or to java.lang if there are none.");
        }
    }

    private void report(Mention mention, boolean refuses, String finding) {
        if (refuses && !mention.isInLibrary()) {
            findings.refuse(finding);
        } else {
            findings.differs(finding);
        }
    }

    private static boolean isExpression(String value) {
        return value.contains("${");
    }

    /** Whether an application may already have branches at a broker under the server's present name. */
    static boolean usesMilena(List<Application> applications) {
        return applications.stream().flatMap(each -> each.mentions().stream()).anyMatch(each -> each.kind() == Kind.MILENA_API);
    }
}
