package org.milena.web.rest;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.rest.view.NewOffsetsInput;
import org.milena.web.rest.view.OffsetChange;
import org.milena.web.rest.view.OffsetsView;

/** Plans and applies a reset of a group's committed offsets. */
record OffsetChanges(GroupOperations groups, TopicOperations topics, Caller caller, String group) {

    /** Computes the new offset of each selected partition. Commits nothing. */
    CompletionStage<List<PlannedOffset>> plan(NewOffsetsInput input) {
        OffsetTarget target = input.target();
        return target == null ? planExplicitOffsets(input) : partitions(input)
                .thenCompose(partitions -> groups.planOffsets(caller, group, partitions, target));
    }

    /** Returns all partitions of the listed topics and the individually listed partitions, without duplicates. */
    private CompletionStage<List<PartitionName>> partitions(NewOffsetsInput input) {
        return Stages.all(input.topics(), topic -> topics.describe(caller, topic)).thenApply(found -> {
            Set<PartitionName> all = new LinkedHashSet<>();
            found.forEach(topic -> topic.partitions().forEach(partition -> all.add(new PartitionName(topic.name(), partition.index()))));
            input.partitions().forEach(partition -> all.add(new PartitionName(partition.topic(), partition.partition())));
            return List.copyOf(all);
        });
    }

    /** Plans a reset in which each partition has its own target offset. Partitions with the same offset are planned in one call. */
    private CompletionStage<List<PlannedOffset>> planExplicitOffsets(NewOffsetsInput input) {
        Map<Long, List<PartitionName>> byOffset = input.partitions().stream().collect(
                Collectors.groupingBy(NewOffsetsInput.PartitionTargetInput::offset,
                Collectors.mapping(partition -> new PartitionName(partition.topic(), partition.partition()), Collectors.toList())));
        return Stages.all(List.copyOf(byOffset.entrySet()), entry ->
                groups.planOffsets(caller, group, entry.getValue(), new OffsetTarget.AtOffset(entry.getKey())))
                .thenApply(plans -> plans.stream().flatMap(List::stream).toList());
    }

    /** Returns the response that reports a plan without committing it, as for a dry run. */
    static CompletionStage<OffsetsView> unapplied(List<PlannedOffset> plan) {
        return CompletableFuture.completedStage(new OffsetsView(false, 0, plan.stream().map(OffsetChange::of).toList()));
    }

    /** Commits the planned offsets, skipping partitions that have none. If any partition is unavailable, fails with 503 and commits nothing. */
    CompletionStage<OffsetsView> apply(List<PlannedOffset> plan, Members members) {
        return apply(plan, offsets -> groups.setOffsets(caller, group, offsets, members));
    }

    /**
     * Like {@link #apply(List, Members)}, but the caller supplies the operation that commits the offsets.
     *
     * @param change commits the offsets, and returns the number of members that had to be removed from the group
     */
    static CompletionStage<OffsetsView> apply(List<PlannedOffset> plan, Function<List<NewOffset>, CompletionStage<Integer>> change) {
        plan.stream().filter(planned -> planned.remark() == Remark.NOT_AVAILABLE).findFirst().ifPresent(missing -> {
            throw new ProblemException(Problem.of(503, "No offsets were changed: partition " + missing.topic() + "-" + missing.partition()
                    + " is unavailable. Try again, or omit the partition"));
        });
        List<NewOffset> offsets = plan.stream().filter(planned -> planned.after() >= 0)
                .map(planned -> new NewOffset(planned.topic(), planned.partition(), planned.after())).toList();
        if (offsets.isEmpty()) {
            return unapplied(plan);
        }
        return change.apply(offsets).thenApply(removed -> new OffsetsView(true, removed, plan.stream().map(OffsetChange::of).toList()));
    }
}
