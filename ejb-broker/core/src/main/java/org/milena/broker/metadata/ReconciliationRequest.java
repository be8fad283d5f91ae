package org.milena.broker.metadata;

import org.apache.kafka.common.Uuid;

/**
 * A leader's request to change the {@link Reconciliation} of its partition. The controller refuses it unless that broker still leads in this epoch.
 *
 * @param nextEpoch the leader epoch afterwards. It is the same only for a confirmation, so a late request never undoes a later one
 */
public record ReconciliationRequest(Uuid topicId, int partition, int leader, int leaderEpoch, int nextEpoch, Reconciliation next) {
}
