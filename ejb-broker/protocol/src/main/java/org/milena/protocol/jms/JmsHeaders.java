package org.milena.protocol.jms;

import org.milena.protocol.DeliveryTime;

/** The names of the headers that hold the fields of a message. Every other header is a property. See docs/reference/jms-records.md. */
public final class JmsHeaders {

    public static final String MESSAGE_ID = "JMSMessageID";
    public static final String CORRELATION_ID = "JMSCorrelationID";
    public static final String TYPE = "JMSType";
    public static final String REPLY_TO = "JMSReplyTo";
    public static final String EXPIRATION = "JMSExpiration";
    public static final String PRIORITY = "JMSPriority";
    public static final String DELIVERY_MODE = "JMSDeliveryMode";
    /** Overrides the record's timestamp. The provider writes it only as 0, if timestamps are disabled. */
    public static final String TIMESTAMP = "JMSTimestamp";

    /** The kind of the body. The provider writes it into every record. */
    public static final String BODY = "JMS_MilenaBody";
    /** The types in a map or stream that JSON does not imply. */
    public static final String BODY_TYPES = "JMS_MilenaBodyTypes";
    /** The types of the properties that are not strings; see {@link PropertyTypes}. */
    public static final String PROPERTY_TYPES = "JMS_MilenaTypes";
    /** Identifies the sender's connection, for noLocal. */
    public static final String CONNECTION = "JMS_MilenaConnection";

    /** The group id of the only subscription for which the record exists. It has no effect on a queue. */
    public static final String ONLY_GROUP = "JMS_MilenaOnlyGroup";
    /** The property that is the record's key. */
    public static final String GROUP_ID = "JMSXGroupID";
    /** The property that a delivery sets. It is never stored. */
    public static final String DELIVERY_COUNT = "JMSXDeliveryCount";
    /** The timestamp of a dead letter's original. It repeats {@code DeadLetterHeaders.TIMESTAMP}, on which this module cannot depend. */
    public static final String DEAD_LETTER_TIMESTAMP = "milena.dead-letter.timestamp";

    private static final String RESERVED_PREFIX = "JMS_Milena";

    private JmsHeaders() {
    }

    /** Whether a header of this name is not a property. */
    public static boolean isReserved(String name) {
        return switch (name) {
            case MESSAGE_ID, CORRELATION_ID, TYPE, REPLY_TO, EXPIRATION, PRIORITY, DELIVERY_MODE, TIMESTAMP, DeliveryTime.HEADER -> true;
            default -> name.startsWith(RESERVED_PREFIX);
        };
    }
}
