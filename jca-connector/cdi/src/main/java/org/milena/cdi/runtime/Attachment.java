package org.milena.cdi.runtime;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.milena.cdi.DeclareTopic;
import org.milena.connector.spi.Application;
import org.milena.connector.spi.Channel;

/** An application's topics and senders in one run of the adapter. A mistake is an {@link IllegalArgumentException} that names its place. */
final class Attachment {

    private final Application application;
    private final Map<String, DeclareTopic> topics = new HashMap<>();
    private final Map<String, Sends> senders = new ConcurrentHashMap<>();

    Attachment(Application application) {
        this.application = application;
    }

    Application application() {
        return application;
    }

    /** Declares the topics of these classes, unless that has been done. */
    synchronized void declareTopics(Collection<Class<?>> classes) {
        classes.stream().sorted(Comparator.comparing(Class::getName))
                .forEach(type -> Arrays.stream(type.getAnnotationsByType(DeclareTopic.class)).forEach(topic -> declare(type, topic)));
    }

    private void declare(Class<?> type, DeclareTopic topic) {
        at("Topic " + topic.name() + " of " + type.getName(), () -> {
            DeclareTopic earlier = topics.putIfAbsent(topic.name(), topic);
            if (earlier == null) {
                application.declareTopic(topic.name(), Attributes.of(topic));
            } else if (!earlier.equals(topic)) {
                throw new IllegalArgumentException("It is declared twice, with different attributes. Remove one @DeclareTopic");
            }
            return topic;
        });
    }

    /** Opens the sender at its first use. */
    Sends sender(SenderDefinition sender) {
        Sends open = senders.get(sender.id());
        return open != null ? open : senders.computeIfAbsent(sender.id(), absent -> at("Sender " + sender.location(), () -> {
            Channel channel = application.openSender(sender.name(), sender.valueType(), sender.properties());
            return new Sends(channel, channel.topic());
        }));
    }

    static <T> T at(String place, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
        }
    }
}
