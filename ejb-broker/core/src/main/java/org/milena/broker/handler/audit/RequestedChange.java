package org.milena.broker.handler.audit;

/**
 * Describes, for auditing, the change that a request asks for on one resource. An audited change is written in two forms: as a log line, and as an
 * entry of the stored and searchable audit trail.
 *
 * @param logSuffix     the text after the resource's name in the log line, such as {@code " to 42 of group g"}; empty if the operation's name says
 *     enough
 * @param subjectSuffix the text after the resource's name in the audit trail, such as {@code " of group g"}; empty if the name is sufficient
 * @param newValue      the requested value, for the audit trail; null if there is none. Must not contain a secret
 * @param topic         the affected topic, or null. The topic and the group decide which users may see the entry
 * @param group         the affected group, or null
 */
public record RequestedChange(String logSuffix, String subjectSuffix, String newValue, String topic, String group) {

    /** For a change that affects neither a topic nor a group. */
    public static RequestedChange other(String logSuffix) {
        return new RequestedChange(logSuffix, "", null, null, null);
    }

    public static RequestedChange onTopic(String topic, String logSuffix, String newValue) {
        return new RequestedChange(logSuffix, "", newValue, topic, null);
    }

    public static RequestedChange onGroup(String group, String logSuffix, String newValue) {
        return new RequestedChange(logSuffix, "", newValue, null, group);
    }

    /** For a resource that belongs to a group, such as an offset or a member. {@code topic} is null if no topic is affected. */
    public static RequestedChange withinGroup(String group, String topic, String logSuffix, String newValue) {
        return new RequestedChange(logSuffix, " of group " + group, newValue, topic, group);
    }
}
