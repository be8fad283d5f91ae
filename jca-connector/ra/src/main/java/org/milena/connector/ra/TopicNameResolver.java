package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.Map;
import java.util.StringJoiner;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.connector.MilenaTopic;

/** Resolves the JNDI names in the {@code topics} property of a message-driven bean to Kafka topic names. */
final class TopicNameResolver {

    private static final String JNDI_PREFIX = "java:";

    private TopicNameResolver() {
    }

    /**
     * Returns the comma-separated Kafka topic names. Must be called while the bean is being activated, so that lookups use the bean's JNDI context.
     *
     * @param topics   comma-separated names, of which those that begin with {@value #JNDI_PREFIX} are resolved; may be null
     * @param declared topics by JNDI name, which need no lookup
     */
    static String resolveNames(String topics, Map<String, MilenaTopic> declared) throws ResourceException {
        if (topics == null || !topics.contains(JNDI_PREFIX)) {
            return topics;
        }
        StringJoiner names = new StringJoiner(",");
        for (String entry : topics.split(",")) {
            String name = entry.strip();
            MilenaTopic topic = declared.get(name);
            names.add(!name.startsWith(JNDI_PREFIX) ? name : topic != null ? topic.name() : lookUp(name).name());
        }
        return names.toString();
    }

    private static MilenaTopic lookUp(String name) throws ResourceException {
        try {
            if (new InitialContext().lookup(name) instanceof MilenaTopic topic) {
                return topic;
            }
        } catch (NamingException e) {
            throw new InvalidPropertyException("topics: no declared topic has the JNDI name " + name + ". Declare it on the bean or in the "
                    + "bean's module", e);
        }
        throw new InvalidPropertyException("topics: the object with the JNDI name " + name + " is not a declared topic");
    }
}
