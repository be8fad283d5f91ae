package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Enumeration;
import java.util.Map;
import org.milena.common.ForeignJmsFeature;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.error.ForeignFeatures;
import org.milena.protocol.jms.JmsHeaders;

/** Applies the properties of Artemis that Milena honours, and finds those of other providers that it does not. */
public final class ArtemisProperties {

    private ArtemisProperties() {
    }

    /**
     * Checks a message before its send has changed it.
     *
     * @return the time of {@value ForeignJmsFeature#SCHEDULED_DELIVERY}, or 0 without that property
     * @throws JMSException with the strict option, if the application has set a property that would be ignored
     */
    public static long check(Message message, MilenaDestination destination) throws JMSException {
        long scheduledMs = 0;
        for (Enumeration<?> names = message.getPropertyNames(); names != null && names.hasMoreElements();) {
            String name = (String) names.nextElement();
            ForeignJmsFeature ignored = ForeignJmsFeature.ofProperty(name);
            if (name.equals(ForeignJmsFeature.SCHEDULED_DELIVERY)) {
                Long time = scheduledTime(message);
                scheduledMs = time == null ? 0 : time;
                ignored = time == null ? ForeignJmsFeature.SCHEDULE : null;
            }
            if (ignored != null) {
                ForeignFeatures.reportProperty(name, ignored, destination.label(), isForwarded(message));
            }
        }
        return scheduledMs;
    }

    /** Null if the value is not a time. Frameworks often pass numbers as text. */
    private static Long scheduledTime(Message message) throws JMSException {
        Object value = message instanceof MilenaMessage own ? own.propertiesFor(null).values().get(ForeignJmsFeature.SCHEDULED_DELIVERY)
                : message.getObjectProperty(ForeignJmsFeature.SCHEDULED_DELIVERY);
        if (value == null) {
            return 0L;
        }
        try {
            return value instanceof Number number ? Long.valueOf(number.longValue()) : Long.valueOf(value.toString().strip());
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** The message of another provider has an id once that provider has carried it. */
    private static boolean isForwarded(Message message) throws JMSException {
        return message instanceof MilenaMessage own ? own.hasReceivedProperties() : message.getJMSMessageID() != null;
    }

    /** The group under Artemis' name, for a message without JMSXGroupID; otherwise null. */
    static byte[] groupKey(Map<String, Object> properties) throws JMSException {
        Object group = properties.get(ForeignJmsFeature.GROUP_ID);
        if (group == null || properties.get(JmsHeaders.GROUP_ID) != null) {
            return null;
        }
        return group instanceof MessageProperties.Unreadable binary ? binary.bytes()
                : Conversions.utf8(Conversions.toText(group), ForeignJmsFeature.GROUP_ID);
    }

    /** In Artemis the two names of the group are one property, so setting one changes the other if the message has both. */
    static void updateGroupAlias(Map<String, Object> properties, String name, Object value) {
        if (name.equals(ForeignJmsFeature.GROUP_ID)) {
            properties.replace(JmsHeaders.GROUP_ID, value);
        } else if (name.equals(JmsHeaders.GROUP_ID)) {
            properties.replace(ForeignJmsFeature.GROUP_ID, value);
        }
    }
}
