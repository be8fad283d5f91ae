package org.milena.broker.operation.jms;

import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.SubscriptionId;

/** Converts between the Kafka names of JMS destinations and subscriptions, and the names that operators read and type. */
final class DisplayNames {

    /** The group id of a subscription, or else a word that is a legal topic name. The lookbehind keeps the search linear. */
    private static final Pattern NAME = Pattern.compile("(?<![^\\s,\\[\\]])([^\\s:,\\[\\]]++:jms-(?:durable|shared)\\b(?::[^\\s:,\\[\\]]++)?)"
            + "|[a-zA-Z0-9._-]++");
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]*");

    private DisplayNames() {
    }

    static String topicOf(String name) {
        try {
            return TOPIC.matcher(name).matches() ? name : JmsNames.topic(/* queue */ false, name);
        } catch (InvalidTopicException tooLongOrReserved) {
            return name;
        }
    }

    /** Replaces the Kafka names in a text. */
    static String in(String text) {
        if (!text.contains("--u") && !text.contains(":jms-")) {
            return text;
        }
        return NAME.matcher(text).replaceAll(match -> Matcher.quoteReplacement(decode(match)));
    }

    private static String decode(MatchResult match) {
        String name = match.group();
        if (match.group(1) == null) {
            return Objects.requireNonNullElse(JmsNames.jmsName(name), name);
        }
        SubscriptionId id = SubscriptionId.ofGroup(name);
        if (id == null) {
            return name;
        }
        return id.clientId() == null ? id.name() : id.clientId() + ":" + id.name();
    }
}
