package org.milena.broker.metadata;

import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/**
 * What the leader of a tiered partition has to settle with the bucket. It is stored with the leader and the ISR, and ignored while the topic is not
 * tiered.
 *
 * @param isDue            the log may lack remote records, as after an unclean election. The leader serves nothing until it has compared the two
 * @param unconfirmedEpoch from this leader epoch on, records were accepted before the cluster knew that it owns the bucket; or -1. They prevail over
 *                         remote records at their offsets, and none of them is uploaded until that is settled
 */
public record Reconciliation(boolean isDue, int unconfirmedEpoch) {

    public static final Reconciliation NONE = new Reconciliation(false, -1);

    /** No broker default enables tiered storage, so a topic's own configs decide. */
    public static boolean appliesTo(Map<String, String> topicConfigs) {
        String value = topicConfigs.get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG);
        return value != null && Boolean.parseBoolean(value.trim());
    }

    public boolean isUnconfirmed() {
        return unconfirmedEpoch >= 0;
    }

    public Reconciliation withDue(boolean due) {
        return new Reconciliation(due, unconfirmedEpoch);
    }

    /** Due, if the topic is tiered. */
    public Reconciliation dueIn(Map<String, String> topicConfigs) {
        return appliesTo(topicConfigs) ? withDue(true) : this;
    }

    /** Keeps an earlier epoch. */
    public Reconciliation unconfirmedFrom(int epoch) {
        return isUnconfirmed() && unconfirmedEpoch <= epoch ? this : new Reconciliation(isDue, epoch);
    }
}
