package org.milena.setup.move;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.Pair;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.jms.client.ActiveMQDestination;
import org.apache.activemq.artemis.utils.SelectorTranslator;
import org.milena.jms.ra.move.Backlog;

/** Finds the JMS queue or durable subscription that a queue of Artemis stands for. */
final class ArtemisQueues {

    /** What Artemis' client appends to the selector for noLocal. */
    private static final Pattern NO_LOCAL = Pattern.compile("(^| AND )__AMQ_CID<>'.*'$");
    /** The words that Artemis' client has replaced in a selector. Milena would replace a subscription whose selector has another text. */
    private static final Map<String, String> JMS_WORDS = Map.of("AMQDurable", "JMSDeliveryMode", "'DURABLE'", "'PERSISTENT'", "'NON_DURABLE'",
            "'NON_PERSISTENT'", "AMQPriority", "JMSPriority", "AMQTimestamp", "JMSTimestamp", "AMQUserID", "JMSMessageID", "AMQExpiration",
            "JMSExpiration", "AMQGroupID", "JMSXGroupID");

    private ArtemisQueues() {
    }

    /** @throws jakarta.jms.JMSRuntimeException if a topic's queue does not have the name of a JMS subscription */
    static Backlog backlog(String nodeId, Queue queue, Map<String, String> sharedSubscriptions) {
        String id = nodeId + "-" + queue.getID();
        String destination = queue.getAddress().toString().replaceFirst("^jms\\.(queue|topic)\\.", "");
        return new Backlog(id, destination, isSubscription(queue) ? subscription(queue, sharedSubscriptions) : null);
    }

    static boolean isSubscription(Queue queue) {
        return queue.getRoutingType() == RoutingType.MULTICAST;
    }

    private static Backlog.Subscription subscription(Queue queue, Map<String, String> sharedSubscriptions) {
        Pair<String, String> parts = ActiveMQDestination.decomposeQueueNameForDurableSubscription(queue.getName().toString());
        String clientId = parts.getA();
        String name = parts.getB();
        String filter = queue.getFilter() == null ? "" : queue.getFilter().getFilterString().toString();
        Matcher noLocal = NO_LOCAL.matcher(filter);
        boolean isNoLocal = noLocal.find();
        String selector = jmsSelector(isNoLocal ? filter.substring(0, noLocal.start()) : filter);
        String sharingClientId = clientId == null || clientId.isEmpty() ? "" : sharedSubscriptions.get(clientId + "." + name);
        if (sharingClientId == null) {
            return new Backlog.Subscription(clientId, name, false, selector, isNoLocal);
        }
        return new Backlog.Subscription(sharingClientId.isEmpty() ? null : sharingClientId, name, true, selector, false);
    }

    private static String jmsSelector(String filter) {
        String selector = filter;
        for (Map.Entry<String, String> word : JMS_WORDS.entrySet()) {
            selector = SelectorTranslator.parse(selector, word.getKey(), word.getValue());
        }
        return selector.isBlank() ? null : selector;
    }
}
