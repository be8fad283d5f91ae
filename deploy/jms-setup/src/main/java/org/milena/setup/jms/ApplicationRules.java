package org.milena.setup.jms;

import java.util.List;
import java.util.Set;
import org.milena.setup.jms.Application.Bean;
import org.milena.setup.jms.Application.Definition;

/**
 * Decides what the switch means for an application.
 *
 * @param oldAdapters the names, without {@code .rar}, of the adapters that stop
 */
record ApplicationRules(boolean payara, Set<String> oldAdapters) {

    static final String ADAPTER = "milena-jms";
    /** Activation properties with which a bean of the default adapter reaches another broker. */
    private static final Set<String> ADDRESS_PROPERTIES = Set.of("connectionParameters", "discoveryAddress", "addressList");

    /** Milena's own archives have no JMS code, and are large. */
    static boolean isMilenas(String deployment) {
        return deployment.matches("milena(\\.ear)?|milena-(connect|sql)(\\.war)?|milena-(connector|jms)(\\.rar)?");
    }

    static String withoutSuffix(String adapter) {
        return adapter.replaceFirst("\\.rar$", "");
    }

    void check(Application application, Findings findings) {
        application.beans().forEach(bean -> check(application.name(), bean, findings));
        application.definitions().forEach(definition -> check(application.name(), definition, findings));
        if (!payara) {
            application.artemisDestinations().forEach(definition -> check(application.name(), definition, findings));
        }
        if (application.usesJms()) {
            findings.affects(application.name(), "uses jakarta.jms; the default factory and the old provider's JNDI names lead to Milena");
        }
        for (String file : payara ? application.providerFiles() : List.<String>of()) {
            findings.refuse(application.name() + ": " + file + " defines resources of the old provider. Remove them from the application, "
                    + "and pass each destination as --queue JNDI=NAME or --topic JNDI=NAME.");
        }
    }

    private void check(String application, Bean bean, Findings findings) {
        String adapter = withoutSuffix(payara ? bean.payaraAdapter() : bean.wildFlyAdapter());
        String subject = application + ": the bean " + bean.name();
        if (oldAdapters.contains(adapter)) {
            findings.refuse(subject + " names the old provider's adapter " + adapter + ". Replace that name: " + binding(bean, ADAPTER));
        } else if (adapter.isEmpty() && !bean.messageListener()) {
            findings.refuse(subject + " is no MessageListener and names no adapter, so its adapter would change. Name the one that it uses, "
                    + "such as Milena's connector: " + binding(bean, "milena-connector"));
        } else if (adapter.isEmpty() && ADDRESS_PROPERTIES.stream().anyMatch(bean.properties(payara)::containsKey)) {
            findings.refuse(subject + " has the address of another broker in its activation properties, but would receive from Milena. "
                    + "Remove the address, or give the bean an adapter of its own.");
        } else {
            boolean milena = adapter.isEmpty() || adapter.equals(ADAPTER);
            findings.affects(application, "the bean " + bean.name() + (milena ? " receives from Milena" : " keeps its adapter " + adapter));
        }
    }

    private void check(String application, Definition definition, Findings findings) {
        String adapter = withoutSuffix(definition.adapter());
        String subject = "the definition of " + definition.jndiName();
        if (oldAdapters.contains(adapter) || adapter.isEmpty() && payara) {
            findings.refuse(application + ": " + subject + " belongs to the old provider. Add this to its module's web.xml or, inside the "
                    + "bean's element, to ejb-jar.xml: " + descriptor(definition));
        } else {
            boolean milena = adapter.isEmpty() || adapter.equals(ADAPTER);
            findings.affects(application, subject + (milena ? " leads to Milena" : " keeps its adapter " + adapter));
        }
    }

    private String binding(Bean bean, String adapter) {
        String name = "<ejb-name>" + bean.name() + "</ejb-name>";
        return payara
                ? "in glassfish-ejb-jar.xml, <ejb>" + name + "<mdb-resource-adapter>" + element("resource-adapter-mid", adapter)
                        + "</mdb-resource-adapter></ejb>"
                : "in jboss-ejb3.xml, <mdb:resource-adapter-binding>" + name + element("mdb:resource-adapter-name", adapter + ".rar")
                        + "</mdb:resource-adapter-binding>";
    }

    private static String descriptor(Definition definition) {
        return element(definition.factory() ? "jms-connection-factory" : "jms-destination", element("name", definition.jndiName())
                + element("interface-name", definition.interfaceName()) + element("resource-adapter", ADAPTER)
                + element("destination-name", definition.destinationName()));
    }

    private static String element(String tag, String content) {
        return content.isEmpty() ? "" : "<" + tag + ">" + content + "</" + tag + ">";
    }
}
