package org.milena.broker;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.AccessStore;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.handler.audit.FormerState;
import org.milena.broker.replication.ReplicaManager;

/** The sixth stage: users, their permissions, and the audit. */
record AccessStage(AccessControl control) {

    static AccessStage start(BrokerContext context, PartitionStage partitions, GroupStage groups, AccessStore store, String consolePath) {
        RequestInfo internal = new RequestInfo(ApiKeys.OFFSET_FETCH.latestVersion(), "", "");
        FormerState former = new FormerState(context.metadata()::image, group -> groups.coordinator().fetchOffsets(internal, group, false),
                partition -> logStartOffset(partitions.replicas(), partition));
        AccessControl control = context.resources().add(new AccessControl(store, context.config().get(), context.clock(),
                context.threads().factory("access"), former, consolePath, partitions.topics().securityLevel()));
        control.start();
        partitions.topology().followUsers(control);
        return new AccessStage(control);
    }

    /** Null if this broker does not lead the partition. */
    private static Long logStartOffset(ReplicaManager replicas, TopicPartition partition) {
        try {
            return replicas.partition(partition.topic(), partition.partition()).log().logStartOffset();
        } catch (ApiException e) {
            return null;
        }
    }
}
