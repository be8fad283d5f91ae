package org.milena.broker.handler.audit;

/**
 * Describes, for the audit log, the change that a request asks for on one resource.
 *
 * @param logSuffix     the text after the resource's name in the log line; empty if the operation's name is sufficient
 * @param subjectSuffix the text after the resource's name in the audit trail, such as {@code " of group g"}; empty if the name is sufficient
 * @param newValue      the requested value, for the audit trail; null if there is none. Must not contain a secret
 * @param topic         the affected topic, or null
 * @param group         the affected group, or null
 */
public record Intent(String logSuffix, String subjectSuffix, String newValue, String topic, String group) {

    /** For a change that affects neither a topic nor a group. */
    public static Intent other(String logSuffix) {
        return new Intent(logSuffix, "", null, null, null);
    }

    public static Intent onTopic(String topic, String logSuffix, String newValue) {
        return new Intent(logSuffix, "", newValue, topic, null);
    }

    public static Intent onGroup(String group, String logSuffix, String newValue) {
        return new Intent(logSuffix, "", newValue, null, group);
    }

    /** For a resource that belongs to a group, such as an offset or a member. {@code topic} is null if no topic is affected. */
    public static Intent withinGroup(String group, String topic, String logSuffix, String newValue) {
        return new Intent(logSuffix, " of group " + group, newValue, topic, group);
    }
}
