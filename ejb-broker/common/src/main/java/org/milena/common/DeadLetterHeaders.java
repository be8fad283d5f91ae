package org.milena.common;

import java.util.List;

/**
 * The names of the headers that describe a dead letter's origin and cause. Two modules cannot depend on this one and repeat names, which a test
 * compares: the connector's API in {@code DeadLetter}, and the protocol in {@code JmsHeaders}.
 */
public final class DeadLetterHeaders {

    /** Of the headers that the resource adapter and the broker write. */
    public static final String PREFIX = "milena.dead-letter.";
    public static final String TOPIC = PREFIX + "topic";
    public static final String PARTITION = PREFIX + "partition";
    public static final String OFFSET = PREFIX + "offset";
    /** Present only if the dead letter stands for a whole record batch that could not be read. */
    public static final String LAST_OFFSET = PREFIX + "last-offset";
    /** The timestamp of the original record. Connect and SQL write it too, and a replay from the console keeps it. */
    public static final String TIMESTAMP = PREFIX + "timestamp";
    public static final String GROUP = PREFIX + "group";
    public static final String ATTEMPTS = PREFIX + "attempts";
    public static final String CAUSE = PREFIX + "cause";
    public static final String CAUSE_MESSAGE = PREFIX + "cause.message";

    /** Of Kafka's headers for share groups (KIP-1191), which the broker may write beside its own. */
    public static final String SHARE_GROUP_PREFIX = "__dlq.errors.";
    public static final String CONNECT_PREFIX = "__connect.errors.";
    public static final String SQL_PREFIX = "milena.sql.";
    public static final List<String> ALL_PREFIXES = List.of(PREFIX, SHARE_GROUP_PREFIX, CONNECT_PREFIX, SQL_PREFIX);

    private DeadLetterHeaders() {
    }

    /** Whether the broker or the resource adapter adds this header to a dead letter. */
    public static boolean isAddedByBrokerOrAdapter(String name) {
        return name.startsWith(PREFIX) || name.startsWith(SHARE_GROUP_PREFIX);
    }
}
