package org.milena.setup.jms;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a deployment does with Jakarta Messaging. An adapter that is not named is the empty string.
 *
 * @param artemisDestinations the destinations of its {@code *-jms.xml} files, which only WildFly reads
 * @param providerFiles       descriptors that define resources of OpenMQ
 */
record Application(String name, boolean usesJms, List<Bean> beans, List<Definition> definitions, List<Definition> artemisDestinations,
                   List<String> providerFiles, List<Mentions.Mention> mentions) {

    /**
     * A message-driven bean. Each server reads the adapter from its own descriptor.
     *
     * @param payaraProperties what {@code glassfish-ejb-jar.xml} adds to the activation properties
     * @param mapped           whether it has a destination besides its activation properties, such as a {@code mappedName}
     */
    record Bean(String name, boolean messageListener, String wildFlyAdapter, String payaraAdapter, Map<String, String> properties,
                Map<String, String> payaraProperties, boolean mapped) {

        /** The servers accept the names of properties in any case. */
        Map<String, String> properties(boolean payara) {
            Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            all.putAll(properties);
            if (payara) {
                all.putAll(payaraProperties);
            }
            return all;
        }
    }

    /**
     * A {@code JMSConnectionFactoryDefinition} or {@code JMSDestinationDefinition}, from an annotation or a descriptor.
     *
     * @param properties only their names, because the values may be secrets
     */
    record Definition(String jndiName, boolean factory, String adapter, String interfaceName, String destinationName, Set<String> properties) {
    }

    boolean isAffected() {
        return usesJms || !definitions.isEmpty() || beans.stream().anyMatch(Bean::messageListener);
    }
}
