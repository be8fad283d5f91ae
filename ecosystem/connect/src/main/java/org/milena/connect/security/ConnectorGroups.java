package org.milena.connect.security;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.apache.kafka.connect.util.SinkUtils;
import org.milena.connect.runtime.RunningWorker;
import org.milena.service.Caller;
import org.milena.service.ServiceOperations;

/**
 * Keeps a user from taking over a consumer group by the choice of a connector's name. The broker lets a connector use the group
 * {@code connect-<name>} without a right on it, but that group may belong to another Connect cluster or to another user's deleted connector.
 */
record ConnectorGroups(ServiceOperations operations, Supplier<RunningWorker> worker) {

    private static final long TIMEOUT_SECONDS = 30;

    /** Refuses with status 403 unless the caller has the right on the group, or may read every topic that the group reads. */
    void requireUsable(Caller caller, String connector, AclOperation operation) {
        String group = SinkUtils.consumerGroupId(connector);
        if (caller.isAdministrator() || !operations.authorize(caller.grant(), operation, ResourceType.GROUP, List.of(group)).isEmpty()) {
            return;
        }
        Set<String> topics = topicsOf(group);
        if (!topics.isEmpty() && !operations.authorize(caller.grant(), AclOperation.READ, ResourceType.TOPIC, topics).containsAll(topics)) {
            throw new ConnectRestException(403, "The consumer group " + group + " has offsets or members for topics that " + caller.name()
                    + " may not read. Choose another name for the connector, or have an administrator delete these offsets");
        }
    }

    private Set<String> topicsOf(String group) {
        Admin admin = worker.get().admin();
        Set<String> topics = new HashSet<>();
        try {
            admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get(TIMEOUT_SECONDS, TimeUnit.SECONDS).keySet()
                    .forEach(partition -> topics.add(partition.topic()));
            admin.describeConsumerGroups(List.of(group)).all().get(TIMEOUT_SECONDS, TimeUnit.SECONDS).get(group).members()
                    .forEach(member -> member.assignment().topicPartitions().forEach(partition -> topics.add(partition.topic())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectRestException(503, "The worker is stopping");
        } catch (ExecutionException | TimeoutException e) {
            if (!(e.getCause() instanceof GroupIdNotFoundException)) {
                throw new ConnectRestException(503, "The consumer group " + group + " cannot be checked now. Try again: " + e);
            }
        }
        return topics;
    }
}
