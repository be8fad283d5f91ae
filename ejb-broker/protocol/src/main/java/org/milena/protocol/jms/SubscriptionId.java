package org.milena.protocol.jms;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.InvalidTopicException;

/**
 * What identifies a JMS subscription, and the id of its share group: {@code <client id>:jms-durable:<name>}, or {@code <name>:jms-durable} without a
 * client id. A non-durable one has {@code jms-shared} instead. The id begins with a name that the user chooses, so prefixed ACLs can cover it. It
 * is never the id of a queue's group, because a topic name has no colon.
 *
 * @param clientId null if there is none
 */
public record SubscriptionId(String clientId, String name, boolean durable) {

    public static final int MAX_GROUP_ID_LENGTH = 500;

    private static final String DURABLE = "jms-durable";
    private static final String SHARED = "jms-shared";
    private static final String CLIENT = ":jms-client";
    /** The separator, and what would break a list in a config. */
    private static final Pattern ESCAPED = Pattern.compile("[%:,\\[\\]\\x00-\\x20]");
    private static final Pattern ESCAPE = Pattern.compile("%([0-7][0-9A-F])");

    /** Null if the group is not that of a subscription. */
    public static SubscriptionId ofGroup(String groupId) {
        if (!groupId.contains(":jms-") || groupId.length() > MAX_GROUP_ID_LENGTH) {
            return null;
        }
        String[] parts = groupId.split(":", -1);
        String last = parts.length == 2 ? parts[0] : parts[2];
        SubscriptionId id = new SubscriptionId(parts.length == 2 ? null : unescape(parts[0]), unescape(last), parts[1].equals(DURABLE));
        return !parts[0].isEmpty() && !last.isEmpty() && id.format().equals(groupId) ? id : null;
    }

    /** @throws InvalidTopicException if the name or the client id is empty, malformed or too long */
    public String groupId() {
        requireText(name, "The name of a subscription");
        if (clientId != null) {
            requireText(clientId, "A client id");
        }
        return limited(format());
    }

    /**
     * The group name whose coordinator guards a client id, and on which claiming the id needs READ. No such group is created.
     *
     * @throws InvalidTopicException if the client id is empty, malformed or too long
     */
    public static String clientIdKey(String clientId) {
        requireText(clientId, "A client id");
        return limited(escape(clientId) + CLIENT);
    }

    /** The value of {@link JmsHeaders#CONNECTION} in the messages of a client id. */
    public static String connectionToken(String clientId) {
        return UUID.nameUUIDFromBytes(clientId.getBytes(StandardCharsets.UTF_8)).toString();
    }

    public static boolean isClientIdKey(String key) {
        return key.endsWith(CLIENT) && key.length() <= MAX_GROUP_ID_LENGTH;
    }

    private String format() {
        String kind = durable ? DURABLE : SHARED;
        return clientId == null ? escape(name) + ":" + kind : escape(clientId) + ":" + kind + ":" + escape(name);
    }

    private static void requireText(String text, String what) {
        if (text == null || text.isEmpty() || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new InvalidTopicException(what + " must be valid Unicode text and not empty");
        }
    }

    private static String limited(String groupId) {
        if (groupId.length() > MAX_GROUP_ID_LENGTH) {
            throw new InvalidTopicException("The client id or the subscription name is too long: their group id would have " + groupId.length()
                    + " characters, and the limit is " + MAX_GROUP_ID_LENGTH);
        }
        return groupId;
    }

    private static String escape(String text) {
        return ESCAPED.matcher(text).replaceAll(match -> String.format("%%%02X", (int) match.group().charAt(0)));
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(match.group(1), 16))));
    }

    /** For messages. */
    @Override
    public String toString() {
        return (durable ? "durable" : "shared") + " subscription " + name + (clientId == null ? "" : " of client id " + clientId);
    }
}
