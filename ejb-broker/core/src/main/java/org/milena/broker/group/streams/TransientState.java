package org.milena.broker.group.streams;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.milena.broker.group.TopicsHash;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.metadata.MetadataImage;

/**
 * The state of a Streams group that is not stored: caches, and what members report again with later heartbeats. A new coordinator starts without
 * it. Used only on the shard's executor.
 */
final class TransientState {

    /** The changelog offsets that a member has reported, each summed over the stores of a task. */
    record TaskOffsets(SortedMap<TaskId, Long> offsets, SortedMap<TaskId, Long> endOffsets) {

        static final TaskOffsets NONE = new TaskOffsets(Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    private final Map<String, TaskOffsets> taskOffsets = new HashMap<>();
    private ResolvedTopology resolved;
    private int resolvedStandbyReplicas;
    private Endpoints endpoints = Endpoints.NONE;
    private boolean areEndpointsStale = true;
    private String shutdownRequester;
    private long assignedAtMs = Long.MIN_VALUE;

    /** Resolves the topology again only if it, one of its topics or the number of standbys has changed. */
    ResolvedTopology resolve(StreamsTopology topology, int standbyReplicas, MetadataImage image) {
        if (resolved == null || resolved.topology() != topology || resolvedStandbyReplicas != standbyReplicas
                || resolved.topicsHash() != TopicsHash.of(image, resolved.topics())) {
            resolved = TopologyResolver.resolve(topology, standbyReplicas, image);
            resolvedStandbyReplicas = standbyReplicas;
            endpoints = Endpoints.NONE;
            areEndpointsStale = true;
        }
        return resolved;
    }

    Endpoints endpoints(StreamsGroup group, MetadataImage image) {
        if (areEndpointsStale) {
            endpoints = endpoints.update(group, image);
            areEndpointsStale = false;
        }
        return endpoints;
    }

    void endpointsChanged() {
        areEndpointsStale = true;
    }

    TaskOffsets taskOffsets(String memberId) {
        return taskOffsets.getOrDefault(memberId, TaskOffsets.NONE);
    }

    void setTaskOffsets(String memberId, TaskOffsets offsets) {
        taskOffsets.put(memberId, offsets);
    }

    /** The member that requested the shutdown of the whole application; null if none has. */
    String shutdownRequester() {
        return shutdownRequester;
    }

    void requestShutdown(String memberId) {
        shutdownRequester = Objects.requireNonNullElse(shutdownRequester, memberId);
    }

    void cancelShutdown() {
        shutdownRequester = null;
    }

    void memberRemoved(String memberId) {
        taskOffsets.remove(memberId);
    }

    boolean wasAssignedAfter(long monotonicMs) {
        return assignedAtMs > monotonicMs;
    }

    void setAssignedAt(long monotonicMs) {
        assignedAtMs = monotonicMs;
    }
}
