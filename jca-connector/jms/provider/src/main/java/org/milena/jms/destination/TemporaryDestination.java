package org.milena.jms.destination;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import org.milena.protocol.jms.ReplyTopics;

/** A temporary queue or topic. Its name is that of its creator's reply topic, a slash, and an id that its records have in a header. */
public abstract class TemporaryDestination extends MilenaDestination {

    private static final long serialVersionUID = 1L;

    /** The connection that has created a temporary destination. */
    @FunctionalInterface
    public interface Owner {

        void delete(TemporaryDestination destination) throws JMSException;
    }

    private final transient Owner owner;

    TemporaryDestination(String name, Owner owner) {
        super(name);
        this.owner = owner;
    }

    public static String nameOf(String replyTopic, String id) {
        return replyTopic + '/' + id;
    }

    static boolean isTemporary(String name) {
        return name != null && name.startsWith(ReplyTopics.PREFIX) && name.indexOf('/') > 0;
    }

    /** Whether the name has the form that {@link #nameOf} gives. One that came in a message need not have it. */
    public final boolean isWellFormed() {
        return isTemporary(name());
    }

    public final String replyTopic() {
        return name().substring(0, name().indexOf('/'));
    }

    public final String id() {
        return name().substring(name().indexOf('/') + 1);
    }

    public final void delete() throws JMSException {
        if (owner == null) {
            throw new IllegalStateException("Only the object that createTemporaryQueue or createTemporaryTopic returned can delete " + this);
        }
        owner.delete(this);
    }
}
