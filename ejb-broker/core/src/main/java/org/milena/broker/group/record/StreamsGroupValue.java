package org.milena.broker.group.record;

import java.util.Map;
import java.util.SortedMap;

/** The values that hold a Streams group, in Kafka's format. Milena assigns no warm-up tasks, and skips them in Kafka's records. Immutable. */
public sealed interface StreamsGroupValue extends GroupValue permits StreamsTopology, StreamsGroupValue.Metadata, StreamsGroupValue.Member,
        StreamsGroupValue.TargetEpoch, StreamsGroupValue.Target, StreamsGroupValue.Current {

    /**
     * @param metadataHash           of everything that the assignment depends on, other than the members and the topology
     * @param validatedTopologyEpoch the topology's epoch if all its topics exist with the right number of partitions, and otherwise -1
     */
    record Metadata(int epoch, long metadataHash, int validatedTopologyEpoch) implements StreamsGroupValue {
    }

    /**
     * One stream thread.
     *
     * @param instanceId null unless the member is static
     * @param rackId     may be null
     * @param processId  the same for all threads of an application instance, which share a state directory
     * @param endpoint   where the instance serves interactive queries; may be null
     */
    record Member(String instanceId, String rackId, String clientId, String clientHost, int rebalanceTimeoutMs, int topologyEpoch, String processId,
                  Endpoint endpoint, SortedMap<String, String> clientTags) implements StreamsGroupValue {
    }

    /** The {@code application.server} of an instance. */
    record Endpoint(String host, int port) {
    }

    /** The group epoch for which the target assignment was computed. */
    record TargetEpoch(int assignmentEpoch) implements StreamsGroupValue {
    }

    /** The tasks that a member is to have. */
    record Target(Tasks tasks) implements StreamsGroupValue {
    }

    /**
     * The tasks that a member has.
     *
     * @param assignmentEpochs for each active task, assigned or being revoked, the member epoch since which the member has held it
     */
    record Current(int memberEpoch, int previousMemberEpoch, State state, Tasks assigned, Tasks revoking, Map<TaskId, Integer> assignmentEpochs)
            implements StreamsGroupValue {

        public Current {
            assignmentEpochs = Map.copyOf(assignmentEpochs);
        }
    }

    /** How far a member has come towards its target. The stored code is the ordinal plus 1. */
    enum State {
        /** It has the target of its epoch. */
        STABLE,
        /** It must report that it has closed some tasks before its epoch advances. */
        UNREVOKED_TASKS,
        /** It waits for other members to release some of its target tasks. */
        UNRELEASED_TASKS
    }
}
