package org.milena.cdi.runtime;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.milena.cdi.DeclareTopic;
import org.milena.connector.spi.Adapter;
import org.milena.connector.spi.Application;
import org.milena.connector.spi.Channel;

/**
 * An application's topics and senders in one run of the adapter. The adapter serves each module separately, with that module's config. A mistake is
 * an {@link IllegalArgumentException} that names its place. Thread-safe.
 */
final class Attachment {

    private record Declaration(ClassLoader module, String topic) {
    }

    private final Adapter adapter;
    private final String name;
    private final Map<ClassLoader, Application> modules = new ConcurrentHashMap<>();
    private final Map<String, DeclareTopic> topics = new HashMap<>();
    private final Set<Declaration> declarations = new HashSet<>();
    private final Map<SenderDefinition.Key, Sends> senders = new ConcurrentHashMap<>();
    private boolean closed;

    Attachment(Adapter adapter, String name) {
        this.adapter = adapter;
        this.name = name;
    }

    /** Opens the module at its first use. */
    synchronized Application module(ClassLoader module) {
        if (closed) {
            throw new IllegalStateException("The resource adapter no longer serves " + name);
        }
        return modules.computeIfAbsent(module, absent -> adapter.open(name, module));
    }

    /** Declares the topics of these classes, unless that has been done. */
    synchronized void declareTopics(Collection<Class<?>> classes) {
        classes.stream().sorted(Comparator.comparing(Class::getName))
                .forEach(type -> Arrays.stream(type.getAnnotationsByType(DeclareTopic.class)).forEach(topic -> declare(type, topic)));
    }

    private void declare(Class<?> type, DeclareTopic topic) {
        at("Topic " + topic.name() + " of " + type.getName(), () -> {
            if (!topics.computeIfAbsent(topic.name(), absent -> topic).equals(topic)) {
                throw new IllegalArgumentException("It is declared twice, with different attributes. Remove one @DeclareTopic");
            }
            if (declarations.add(new Declaration(type.getClassLoader(), topic.name()))) {
                module(type.getClassLoader()).declareTopic(topic.name(), Attributes.of(topic));
            }
            return topic;
        });
    }

    /** Opens the sender at its first use. */
    Sends sender(SenderDefinition sender) {
        Sends open = senders.get(sender.key());
        if (open != null) {
            return open;
        }
        Application module = module(sender.module());
        return senders.computeIfAbsent(sender.key(), absent -> at("Sender " + sender.location(), () -> {
            Channel channel = module.openSender(sender.name(), sender.valueType(), sender.properties());
            return new Sends(channel, channel.topic());
        }));
    }

    /** Waits for the deliveries in progress. */
    void stopListeners() {
        modules.values().forEach(Application::stopListeners);
    }

    /** All listeners stop first, because a delivery may use a sender of another module. */
    void close() {
        try {
            stopListeners();
        } finally {
            markClosed().forEach(Application::close);
        }
    }

    private synchronized List<Application> markClosed() {
        closed = true;
        return List.copyOf(modules.values());
    }

    static <T> T at(String place, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
        }
    }
}
