package org.milena.jms.destination;

import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.Objects;

/** A queue or topic of Milena. Two are equal if their kinds and names are. */
public abstract class MilenaDestination implements Destination, Serializable {

    private static final long serialVersionUID = 1L;

    private static final String QUEUE = "queue://";
    private static final String TOPIC = "topic://";
    private static final String TEMPORARY = "temp-";

    private String name;

    MilenaDestination(String name) {
        this.name = name;
    }

    /**
     * Converts a destination of any provider. That of another provider is taken by its name.
     *
     * @throws InvalidDestinationException if it is null, has no name, or is neither a queue nor a topic
     */
    public static MilenaDestination of(Destination destination) throws JMSException {
        MilenaDestination own = destination instanceof MilenaDestination same ? same
                : destination instanceof Queue queue ? new MilenaQueue(queue.getQueueName())
                : destination instanceof Topic topic ? new MilenaTopic(topic.getTopicName()) : null;
        if (own == null) {
            throw new InvalidDestinationException(destination == null ? "The destination is null" : destination + " is neither a queue nor a topic");
        }
        if (own.name == null || own.name.isEmpty()) {
            throw new InvalidDestinationException("The " + (own.isQueue() ? "queue" : "topic") + " has no name");
        }
        return own;
    }

    /** The inverse of {@link #address}. Text without one of its prefixes is the name of a queue. */
    public static MilenaDestination ofAddress(String address) {
        if (address.startsWith(TEMPORARY + QUEUE)) {
            return new MilenaTemporaryQueue(address.substring(TEMPORARY.length() + QUEUE.length()), null);
        }
        if (address.startsWith(TEMPORARY + TOPIC)) {
            return new MilenaTemporaryTopic(address.substring(TEMPORARY.length() + TOPIC.length()), null);
        }
        return address.startsWith(TOPIC) ? new MilenaTopic(address.substring(TOPIC.length()))
                : queueNamed(address.startsWith(QUEUE) ? address.substring(QUEUE.length()) : address);
    }

    /** Returns the temporary queue if this is the name of one, because applications pass reply queues by name. */
    public static MilenaDestination queueNamed(String name) {
        return TemporaryDestination.isTemporary(name) ? new MilenaTemporaryQueue(name, null) : new MilenaQueue(name);
    }

    /** Like {@link #queueNamed}, for a topic. */
    public static MilenaDestination topicNamed(String name) {
        return TemporaryDestination.isTemporary(name) ? new MilenaTemporaryTopic(name, null) : new MilenaTopic(name);
    }

    /** The kind and the name, as in the header JMSReplyTo: {@code queue://orders}, {@code topic://prices} or {@code temp-queue://…}. */
    public final String address() {
        return (this instanceof TemporaryDestination ? TEMPORARY : "") + (isQueue() ? QUEUE : TOPIC) + name;
    }

    /** For warnings that are logged once for each destination, where all temporary ones count as one. */
    public final String label() {
        return this instanceof TemporaryDestination ? "a temporary destination" : address();
    }

    public final boolean isQueue() {
        return this instanceof Queue;
    }

    public final String name() {
        return name;
    }

    final void rename(String newName) {
        name = newName;
    }

    /** WildFly binds an administered object as a proxy, which passes all calls on to it. */
    @Override
    public final boolean equals(Object other) {
        if (other instanceof Destination && Proxy.isProxyClass(other.getClass())) {
            return address().equals(other.toString());
        }
        return other instanceof MilenaDestination that && isQueue() == that.isQueue() && Objects.equals(name, that.name);
    }

    @Override
    public final int hashCode() {
        return Objects.hashCode(name);
    }

    @Override
    public final String toString() {
        return address();
    }
}
