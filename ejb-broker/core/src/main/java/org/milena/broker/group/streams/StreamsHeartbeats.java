package org.milena.broker.group.streams;

import static java.lang.System.Logger.Level.INFO;
import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.ASSIGNMENT_DELAYED;
import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.MISSING_CLIENT_TAGS;
import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.SHUTDOWN_APPLICATION;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyEpochException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.ClassicProtocol;
import org.milena.broker.group.Group;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.classic.ClassicGroup;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsGroupValue.Metadata;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.StreamsGroupValue.Target;
import org.milena.broker.group.record.StreamsGroupValue.TargetEpoch;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.StreamsTopology.Subtopology;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.group.streams.StickyTaskAssignor.Candidate;
import org.milena.broker.group.streams.TransientState.TaskOffsets;

/**
 * Serves StreamsGroupHeartbeat.
 *
 * <p>A change of the members, the topology, its topics or the assignment configs raises the group epoch. The first heartbeat that finds the target
 * assignment behind that epoch computes a new one, unless it is delayed. Each heartbeat then moves its own member towards the target. All records of
 * a heartbeat are appended together.
 */
final class StreamsHeartbeats {

    private static final System.Logger LOG = System.getLogger(StreamsHeartbeats.class.getName());
    /** Kafka's defaults. Both matter only for warm-up tasks, apart from the offsets that StreamsGroupDescribe shows. */
    private static final int TASK_OFFSET_INTERVAL_MS = 60_000;
    private static final long ACCEPTABLE_RECOVERY_LAG = 10_000;

    private final ShardContext context;
    private final StreamsMembership membership;
    private final ClassicProtocol classic;

    StreamsHeartbeats(ShardContext context, StreamsMembership membership, ClassicProtocol classic) {
        this.context = context;
        this.membership = membership;
        this.classic = classic;
    }

    Result<HeartbeatOutcome> handle(Heartbeat heartbeat) {
        StreamsGroupHeartbeatRequestData request = heartbeat.request();
        Group found = context.groups().get(request.groupId());
        if (heartbeat.isJoining()) {
            boolean isNew = found == null || found instanceof ClassicGroup && found.isEmpty();
            StreamsGroup group = isNew ? new StreamsGroup(request.groupId()) : StreamsGroups.existing(context, request.groupId());
            return new Step(heartbeat, group, membership.admit(group, request), found instanceof ClassicGroup old ? old : null).run();
        }
        if (request.memberEpoch() > 0 && (found == null || found.isEmpty())) {
            // GROUP_ID_NOT_FOUND would be fatal for the client. With this error it joins again.
            throw new UnknownMemberIdException("Member " + request.memberId() + " is not a member of group " + request.groupId() + ".");
        }
        StreamsGroup group = StreamsGroups.existing(context, request.groupId());
        StreamsMember member = StreamsMembership.identify(group, request.memberId(), request.instanceId());
        if (request.memberEpoch() < 0) {
            return leave(request, group, member);
        }
        StreamsMembership.checkEpoch(member, request.memberEpoch(), heartbeat.owned());
        return new Step(heartbeat, group, member, null).run();
    }

    /** A static member that will return keeps its assigned tasks until its session expires. */
    private Result<HeartbeatOutcome> leave(StreamsGroupHeartbeatRequestData request, StreamsGroup group, StreamsMember member) {
        Result<Void> result;
        if (request.memberEpoch() == StreamsMember.LEAVE_EPOCH) {
            result = membership.remove(group, List.of(member), "it has left");
        } else {
            Map<TaskId, Integer> epochs = new HashMap<>(member.current().assignmentEpochs());
            epochs.keySet().retainAll(member.current().assigned().active());
            Current stopped = new Current(StreamsMember.STATIC_LEAVE_EPOCH, member.epoch(), State.STABLE, member.current().assigned(), Tasks.NONE,
                    epochs);
            result = Result.<Void>of(null, List.of(StreamsRecords.current(group.groupId(), member.memberId(), stopped)))
                    .whenReplayed(() -> membership.watchRevocation(group.groupId(), member.with(stopped)));
        }
        return result.answering(new HeartbeatOutcome(new StreamsGroupHeartbeatResponseData().setMemberId(member.memberId())
                .setMemberEpoch(request.memberEpoch()).setStatus(List.of()), List.of())).whenReplayed(() -> {
                    result.replayed().run();
                    if (request.shutdownApplication() && group.hasRunningMember()) {
                        group.transientState().requestShutdown(member.memberId());
                    }
                });
    }

    private static String initialDelayKey(String groupId) {
        return "streams-initial-delay:" + groupId;
    }

    private static List<TaskIds> taskIds(SortedSet<TaskId> tasks) {
        return TaskId.bySubtopology(tasks).entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue())).toList();
    }

    /** One heartbeat of a member that joins or stays. It only collects records; the group changes when they are replayed. */
    private final class Step {

        private final Heartbeat heartbeat;
        private final StreamsGroup group;
        private final String groupId;
        private final String memberId;
        /** The member as it is stored. It has another id if a static member is replaced. */
        private final StreamsMember stored;
        /** The empty classic group whose id and offsets this group takes over; null if there is none. */
        private final ClassicGroup converted;
        private final StreamsSettings settings;
        private final List<GroupRecord> records = new ArrayList<>();
        private final List<Status> statuses = new ArrayList<>();
        private final boolean startsInitialDelay;
        private boolean assigned;

        Step(Heartbeat heartbeat, StreamsGroup group, StreamsMember stored, ClassicGroup converted) {
            this.heartbeat = heartbeat;
            this.group = group;
            this.groupId = group.groupId();
            this.memberId = heartbeat.request().memberId();
            this.stored = stored;
            this.converted = converted;
            this.settings = StreamsSettings.of(context, groupId);
            this.startsInitialDelay = group.isEmpty() && settings.initialRebalanceDelayMs() > 0;
        }

        Result<HeartbeatOutcome> run() {
            if (converted != null) {
                converted.addTombstones(records);
            }
            StreamsMember member = updateMember();
            ResolvedTopology resolved = group.transientState().resolve(updateTopology(), settings.standbyReplicas(), context.metadata().get());
            TaskOffsets offsets = heartbeat.taskOffsets(group.transientState().taskOffsets(stored.memberId()), resolved);
            int groupEpoch = updateGroupEpoch(member.metadata(), resolved);
            if (groupEpoch > group.assignmentEpoch() && !isDelayed()) {
                member = member.withTarget(assign(member, offsets, resolved, groupEpoch));
            }
            Current current = TaskReconciler.next(group, member, stored.memberId(), assigned ? groupEpoch : group.assignmentEpoch(),
                    heartbeat.owned(), heartbeat.isJoining());
            if (isReplacing() || !current.equals(stored.current())) {
                records.add(StreamsRecords.current(groupId, memberId, current));
            }
            StreamsGroupHeartbeatResponseData response = response(member.with(current), resolved);
            return Result.of(new HeartbeatOutcome(response, resolved.missingTopics()), records).whenReplayed(() -> onReplayed(response, offsets));
        }

        private boolean isReplacing() {
            return !stored.memberId().equals(memberId);
        }

        private StreamsMember updateMember() {
            Member metadata = heartbeat.metadata(stored.metadata());
            if (isReplacing()) {
                records.addAll(StreamsRecords.memberTombstones(groupId, stored.memberId()));
                records.add(StreamsRecords.target(groupId, memberId, new Target(stored.target())));
            }
            if (isReplacing() || !metadata.equals(stored.metadata())) {
                records.add(StreamsRecords.member(groupId, memberId, metadata));
            }
            return new StreamsMember(memberId, metadata, stored.target(), stored.current());
        }

        /** Unlike in Kafka, a group without members accepts a new topology, so that an upgraded application keeps its offsets. */
        private StreamsTopology updateTopology() {
            StreamsTopology sent = heartbeat.topology();
            if (!group.isEmpty() && sent != null) {
                checkSameTopology(sent, group.topology());
            }
            if (sent == null || !group.isEmpty()) {
                return group.topology();
            }
            records.add(StreamsRecords.topology(groupId, sent));
            return sent;
        }

        private void checkSameTopology(StreamsTopology sent, StreamsTopology running) {
            if (sent.epoch() > running.epoch()) {
                throw new StreamsInvalidTopologyEpochException("The members of Streams group " + groupId + " run topology epoch " + running.epoch()
                        + ". Stop all instances before you start one with epoch " + sent.epoch() + ".");
            }
            if (!sent.isEquivalentTo(running)) {
                throw new InvalidRequestException("The topology differs from that of the running members of Streams group " + groupId
                        + ". Stop all instances before you start one with a new topology.");
            }
        }

        private int updateGroupEpoch(Member member, ResolvedTopology resolved) {
            long hash = (resolved.topicsHash() * 31 + settings.standbyReplicas()) * 31 + settings.rackAwareTags().hashCode();
            Metadata next = new Metadata(group.metadata().epoch(), hash, resolved.isReady() ? resolved.topology().epoch() : -1);
            if (next.equals(group.metadata()) && group.member(stored.memberId()) != null && member.processId().equals(stored.processId())
                    && member.clientTags().equals(stored.metadata().clientTags())) {
                return next.epoch();
            }
            records.add(StreamsRecords.metadata(groupId, new Metadata(next.epoch() + 1, hash, next.validatedTopologyEpoch())));
            return next.epoch() + 1;
        }

        private boolean isDelayed() {
            String config = startsInitialDelay || context.timer().isScheduled(initialDelayKey(groupId)) ? "initial rebalance delay"
                    : group.transientState().wasAssignedAfter(context.clock().monotonicMillis() - settings.assignmentIntervalMs())
                    ? "assignment interval" : null;
            if (config != null) {
                addStatus(ASSIGNMENT_DELAYED, "The assignment is delayed by the configured " + config + ".");
            }
            return config != null;
        }

        /** Adds the records of a new target assignment, and returns the sender's target. A topology that is not ready has no tasks. */
        private Tasks assign(StreamsMember sender, TaskOffsets senderOffsets, ResolvedTopology resolved, int epoch) {
            SortedMap<String, Candidate> members = new TreeMap<>();
            group.members().forEach(each -> members.put(each.memberId(), candidate(each, group.transientState().taskOffsets(each.memberId()))));
            members.remove(stored.memberId());
            members.put(memberId, candidate(sender, senderOffsets));
            List<TaskId> tasks = new ArrayList<>();
            Set<String> stateful = new HashSet<>();
            for (Subtopology subtopology : resolved.isReady() ? resolved.topology().subtopologies() : List.<Subtopology>of()) {
                IntStream.range(0, resolved.taskCounts().get(subtopology.id())).forEach(index -> tasks.add(new TaskId(subtopology.id(), index)));
                if (subtopology.isStateful()) {
                    stateful.add(subtopology.id());
                }
            }
            Map<String, Tasks> targets = StickyTaskAssignor.assign(members.values(), tasks, task -> stateful.contains(task.subtopologyId()),
                    settings.standbyReplicas(), settings.rackAwareTags());
            members.forEach((id, member) -> {
                if (!targets.get(id).equals(member.previous())) {
                    records.add(StreamsRecords.target(groupId, id, new Target(targets.get(id))));
                }
            });
            records.add(StreamsRecords.targetEpoch(groupId, new TargetEpoch(epoch)));
            assigned = true;
            return targets.get(memberId);
        }

        private Candidate candidate(StreamsMember member, TaskOffsets offsets) {
            return new Candidate(member.memberId(), member.processId(), member.metadata().clientTags(), member.target(), offsets.offsets().keySet());
        }

        private StreamsGroupHeartbeatResponseData response(StreamsMember member, ResolvedTopology resolved) {
            if (!resolved.isReady()) {
                statuses.add(resolved.problem().duplicate());
            }
            List<String> missingTags = settings.rackAwareTags().stream().filter(tag -> !member.metadata().clientTags().containsKey(tag)).toList();
            if (!missingTags.isEmpty() && heartbeat.info().apiVersion() >= 1) {
                addStatus(MISSING_CLIENT_TAGS, "The member lacks client tags for rack-aware assignment: " + TopologyResolver.summarize(missingTags));
            }
            StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData().setMemberId(memberId).setMemberEpoch(member.epoch())
                    .setHeartbeatIntervalMs(settings.heartbeatIntervalMs()).setTaskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MS).setStatus(statuses);
            if (heartbeat.info().apiVersion() >= 1) {
                response.setAcceptableRecoveryLag(ACCEPTABLE_RECOVERY_LAG);
            }
            // After a failed heartbeat a client reports its tasks again. If they differ, the response with its assignment may have been lost.
            Tasks tasks = member.current().assigned();
            boolean reportsOthers = heartbeat.owned() != null && !tasks.equals(heartbeat.owned());
            if (heartbeat.isJoining() || reportsOthers || !tasks.equals(stored.current().assigned())) {
                response.setActiveTasks(taskIds(tasks.active())).setStandbyTasks(taskIds(tasks.standby())).setWarmupTasks(List.of());
            }
            return response;
        }

        /** Starts the timers, and completes the response with what depends on the changed group. */
        private void onReplayed(StreamsGroupHeartbeatResponseData response, TaskOffsets offsets) {
            StreamsGroup changed = StreamsGroups.existing(context, groupId);
            TransientState state = changed.transientState();
            if (converted != null) {
                classic.release(converted);
            }
            if (startsInitialDelay) {
                context.timer().schedule(initialDelayKey(groupId), settings.initialRebalanceDelayMs(), () -> Result.of(null));
            }
            watch(changed.member(memberId));
            if (assigned) {
                state.setAssignedAt(context.clock().monotonicMillis());
            }
            state.setTaskOffsets(memberId, offsets);
            if (heartbeat.request().shutdownApplication()) {
                state.requestShutdown(memberId);
            }
            if (state.shutdownRequester() != null) {
                addStatus(SHUTDOWN_APPLICATION, "Member " + state.shutdownRequester() + " has requested the shutdown of the whole application.");
            }
            Endpoints endpoints = state.endpoints(changed, context.metadata().get());
            response.setEndpointInformationEpoch(endpoints.epoch());
            if (endpoints.epoch() != heartbeat.request().endpointInformationEpoch()) {
                response.setPartitionsByUserEndpoint(endpoints.partitions());
            }
        }

        private void watch(StreamsMember member) {
            if (isReplacing()) {
                membership.stopWatching(groupId, stored.memberId());
            }
            membership.watchSession(groupId, memberId);
            if (!member.current().revoking().equals(stored.current().revoking())) {
                membership.watchRevocation(groupId, member);
            }
            if (heartbeat.isJoining()) {
                LOG.log(INFO, "Member {0} of process {1} has joined Streams group {2} from {3}", memberId, member.processId(), groupId,
                        heartbeat.info().clientHost());
            }
        }

        private void addStatus(StreamsGroupHeartbeatResponse.Status code, String detail) {
            statuses.add(new Status().setStatusCode(code.code()).setStatusDetail(detail));
        }
    }
}
