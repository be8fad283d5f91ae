package org.milena.web.jms;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.stream.Stream;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.JmsOperations.Definition;
import org.milena.broker.api.operation.JmsOperations.Destination;
import org.milena.common.ForeignJmsFeature;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;

/** What a topic or share group is for JMS clients, for the pages of topics and groups. A text is "" if JMS clients do not use the topic or group. */
@Named
@RequestScoped
public class JmsLabels {

    @EJB
    private JmsOperations jms;
    @Inject
    private CurrentUser me;

    public String ofTopic(String topic) {
        return jms.destination(me.caller(), topic).map(JmsLabels::label).orElse("");
    }

    /** The page of the JMS queue that the topic is, or else the list of the subscriptions to it. */
    public String addressOf(String topic) {
        return jms.destination(me.caller(), topic).filter(Destination::queue).isPresent() ? CurrentUrl.of("queue", "name", topic)
                : CurrentUrl.of("queues", "type", "subscription", "q", readable(topic));
    }

    /**
     * Returns the name of a topic, partition or group, or a sentence with such names, as JMS users wrote them. Never pass the content of a message,
     * a command to copy, or a name that already is a JMS name.
     */
    public String readable(String text) {
        return text == null ? "" : jms.withJmsNames(text);
    }

    /** Returns the topic for a typed name, which may be a JMS name. */
    public String topicOf(String typed) {
        return jms.topicOf(typed);
    }

    /** Returns the text to search Kafka names for: the topic if the user has typed the whole name of a destination, and otherwise the typed text. */
    public String searchText(String typed) {
        return jms.destination(me.caller(), topicOf(typed.strip())).map(Destination::topic).orElse(typed);
    }

    /** Whether Kafka clients know the topic or group by another name than the one that pages show. */
    public boolean isEscaped(String name) {
        return name != null && !readable(name).equals(name);
    }

    /** Whether a user has confirmed an action by typing the name that the page shows, or the Kafka name. */
    public boolean isNameOf(String kafkaName, String typed) {
        return typed != null && Stream.of(kafkaName, readable(kafkaName)).map(Amounts::normalized).anyMatch(Amounts.normalized(typed)::equals);
    }

    /** The name of the JMS queue or subscription whose group this is, or else the group's id. */
    public String groupName(String group) {
        if (group == null) {
            return ""; // the page then shows only its error
        }
        Definition subscription = subscription(group);
        return subscription != null ? subscription.name() : readable(group);
    }

    private static String label(Destination destination) {
        return Texts.of("Jms", destination.queue() ? "label.queue" : "label.topic");
    }

    /** The warning for a JMS name that has a special meaning in another provider, or "". */
    public String foreignSyntax(String name) {
        ForeignJmsFeature feature = ForeignJmsFeature.ofDestination(name);
        return feature == null ? "" : Texts.of("Jms", "foreign." + feature);
    }

    /** Null if the group is no subscription. */
    public Definition subscription(String group) {
        return jms.subscriptionOfGroup(me.caller(), group).orElse(null);
    }

    public String kind(Definition subscription) {
        return Texts.of("Jms", !subscription.durable() ? "kind.shared" : subscription.shared() ? "kind.durable.shared" : "kind.durable");
    }

    public String selector(Definition subscription) {
        return subscription.selectorHidden() ? Texts.of("Jms", "selector.hidden") : subscription.selector() == null ? "–" : subscription.selector();
    }

    /**
     * Returns what an action on a share group does to the messages of its queue or subscription.
     *
     * @param action {@code reset}, {@code forget} or {@code delete}
     */
    public String warning(String group, String action) {
        Definition subscription = subscription(group);
        return subscription != null ? Texts.of("Jms", "warning.subscription." + action, subscription.name())
                : jms.queueOfGroup(me.caller(), group).map(queue -> Texts.of("Jms", "warning.queue." + action, queue.name())).orElse("");
    }
}
