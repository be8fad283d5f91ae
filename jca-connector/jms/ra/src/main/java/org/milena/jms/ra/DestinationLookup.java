package org.milena.jms.ra;

import jakarta.ejb.MessageDriven;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import org.milena.connector.ra.DeclaredQueueSpec.DefinedDestination;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.destination.MilenaTopic;

/**
 * Finds a bean's destination from its activation properties, each of which may be null.
 *
 * @param type    the property destinationType
 * @param defined the application's destinations that may not be bound yet
 */
record DestinationLookup(String destinationLookup, String destination, boolean useJndi, String type, Map<String, DefinedDestination> defined) {

    private static final Logger LOG = System.getLogger(DestinationLookup.class.getName());

    /**
     * @param boundTo the JNDI name that the server's descriptor gives the bean, or null
     * @throws IllegalArgumentException naming the property that is wrong
     */
    MilenaDestination find(Class<?> bean, String boundTo) {
        if (destinationLookup != null) {
            return boundOrNamed("destinationLookup", destinationLookup);
        }
        if (destination != null && !useJndi) {
            return named("destination", destination);
        }
        // Servers do not pass mappedName. With it, OpenMQ's property destination is the name of the same destination, and no JNDI name.
        MessageDriven annotation = bean.getAnnotation(MessageDriven.class);
        String annotated = annotation == null || annotation.mappedName().isBlank() ? null : annotation.mappedName().strip();
        String mappedName = boundTo == null ? annotated : boundTo;
        if (mappedName != null
                && (destination == null || resolve("destination", destination) == null && resolve("mappedName", mappedName) != null)) {
            return bound("mappedName", mappedName, resolve("mappedName", mappedName));
        }
        if (destination == null) {
            throw new IllegalArgumentException(bean.getName() + " has no destination. Set the activation property destinationLookup");
        }
        return boundOrNamed("destination", destination);
    }

    /** As with Artemis, a name that is not bound is that of the destination itself. One with a path is more likely a missing binding. */
    private MilenaDestination boundOrNamed(String property, String name) {
        Object found = resolve(property, name);
        if (found != null || type == null || name.contains("/") || name.contains(":")) {
            return bound(property, name, found);
        }
        MilenaDestination named = named(property, name);
        LOG.log(Level.INFO, "Nothing is bound to the {0} {1}, so the bean consumes {2}", property, name, named);
        return named;
    }

    /** Returns null if the name is neither bound nor defined. */
    private Object resolve(String property, String name) {
        Object bound = lookUp(property, name);
        DefinedDestination definition = defined.get(name);
        if (bound != null || definition == null) {
            return bound;
        }
        return definition.interfaceName().endsWith("Topic") ? new MilenaTopic(definition.name()) : new MilenaQueue(definition.name());
    }

    private MilenaDestination named(String property, String name) {
        requireResolved(property, name);
        return wantsTopic() ? new MilenaTopic(name) : new MilenaQueue(name);
    }

    private MilenaDestination bound(String property, String name, Object found) {
        if (!(found instanceof Destination foreign)) {
            String problem = found != null ? " is a " + found.getClass().getName() + ", and no destination"
                    : " is not bound in JNDI. Define the destination, or set destination to its name and useJNDI to false";
            throw new IllegalArgumentException(property + ": " + name + problem);
        }
        MilenaDestination own;
        try {
            own = MilenaDestination.of(foreign);
        } catch (JMSException e) {
            throw new IllegalArgumentException(property + ": " + name + " cannot be used. " + e.getMessage()
                    + ". An administered object needs the property Name", e);
        }
        if (type != null && !type.endsWith("jms.Destination") && wantsTopic() == own.isQueue()) {
            throw new IllegalArgumentException("destinationType is " + type + ", but " + name + " is " + own);
        }
        return own;
    }

    private boolean wantsTopic() {
        String simple = type == null ? "Queue" : type.replaceFirst("^(jakarta|javax)\\.jms\\.", "");
        if (!simple.equalsIgnoreCase("Queue") && !simple.equalsIgnoreCase("Topic")) {
            throw new IllegalArgumentException("destinationType must be jakarta.jms.Queue or jakarta.jms.Topic, not \"" + type + "\"");
        }
        return simple.equalsIgnoreCase("Topic");
    }

    /** Returns null if nothing is bound to the name. */
    static Object lookUp(String property, String name) {
        requireResolved(property, name);
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException e) {
            String reason = e.getMessage();
            for (Throwable each = e; each != null; each = each.getCause()) { // Payara wraps the reason
                reason = each.getMessage() == null ? reason : each.getMessage();
                if (each instanceof NameNotFoundException) {
                    return null;
                }
            }
            throw new IllegalArgumentException(property + ": " + name + " cannot be looked up. " + reason, e);
        }
    }

    /** An expression that the server has not replaced would become the name of a new, empty destination or subscription. */
    static void requireResolved(String property, String value) {
        if (value != null && value.contains("${")) {
            throw new IllegalArgumentException(property + " is " + value + ", which the application server has not resolved. Define the property."
                    + " On WildFly, also enable annotation-property-replacement of the subsystem ee");
        }
    }
}
