package org.milena.broker.handler.audit;

/**
 * What is to become of a thing that a request names.
 *
 * @param words follow its name in the log; "" when the operation says it all
 * @param owner follows its name in the audit trail, where the name alone says too little; or ""
 * @param after what is asked for, for the audit trail; null when there is nothing to tell. Never a secret
 * @param topic null when none is concerned; likewise {@code group}
 */
public record Intent(String words, String owner, String after, String topic, String group) {

    public static Intent other(String words) {
        return new Intent(words, "", null, null, null);
    }

    public static Intent onTopic(String topic, String words, String after) {
        return new Intent(words, "", after, topic, null);
    }

    public static Intent onGroup(String group, String words, String after) {
        return new Intent(words, "", after, null, group);
    }

    /** @param topic null when it is a member of the group, for instance */
    public static Intent withinGroup(String group, String topic, String words, String after) {
        return new Intent(words, " of group " + group, after, topic, group);
    }
}
