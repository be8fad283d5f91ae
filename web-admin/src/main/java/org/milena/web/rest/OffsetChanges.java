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

/** Plans where a group goes on, and sets it. */
record OffsetChanges(GroupOperations groups, TopicOperations topics, Caller caller, String group) {

    CompletionStage<List<PlannedOffset>> plan(NewOffsetsInput wanted) {
        OffsetTarget target = wanted.target();
        return target == null ? each(wanted) : partitions(wanted).thenCompose(partitions -> groups.planOffsets(caller, group, partitions, target));
    }

    /** Those that are named, and all of the topics that are named, each once. */
    private CompletionStage<List<PartitionName>> partitions(NewOffsetsInput wanted) {
        return Stages.all(wanted.topics(), topic -> topics.describe(caller, topic)).thenApply(found -> {
            Set<PartitionName> all = new LinkedHashSet<>();
            found.forEach(topic -> topic.partitions().forEach(partition -> all.add(new PartitionName(topic.name(), partition.index()))));
            wanted.partitions().forEach(partition -> all.add(new PartitionName(partition.topic(), partition.partition())));
            return List.copyOf(all);
        });
    }

    /** Each partition goes to an offset of its own; those with the same one are planned together. */
    private CompletionStage<List<PlannedOffset>> each(NewOffsetsInput wanted) {
        Map<Long, List<PartitionName>> byOffset = wanted.partitions().stream().collect(
                Collectors.groupingBy(NewOffsetsInput.PartitionTargetInput::offset,
                Collectors.mapping(partition -> new PartitionName(partition.topic(), partition.partition()), Collectors.toList())));
        return Stages.all(List.copyOf(byOffset.entrySet()), entry ->
                groups.planOffsets(caller, group, entry.getValue(), new OffsetTarget.AtOffset(entry.getKey())))
                .thenApply(plans -> plans.stream().flatMap(List::stream).toList());
    }

    static CompletionStage<OffsetsView> nothingDone(List<PlannedOffset> plan) {
        return CompletableFuture.completedStage(new OffsetsView(false, 0, plan.stream().map(OffsetChange::of).toList()));
    }

    /** Sets what the plan has an offset for. Where a partition can't be asked now nothing is set at all: the caller wanted it, too. */
    CompletionStage<OffsetsView> apply(List<PlannedOffset> plan, Members members) {
        return apply(plan, offsets -> groups.setOffsets(caller, group, offsets, members));
    }

    /** @param change sets the offsets, and returns the number of members that it removed */
    static CompletionStage<OffsetsView> apply(List<PlannedOffset> plan, Function<List<NewOffset>, CompletionStage<Integer>> change) {
        plan.stream().filter(planned -> planned.remark() == Remark.NOT_AVAILABLE).findFirst().ifPresent(missing -> {
            throw new ProblemException(Problem.of(503, "No offsets were changed: partition " + missing.topic() + "-" + missing.partition()
                    + " is unavailable. Try again, or omit the partition"));
        });
        List<NewOffset> offsets = plan.stream().filter(planned -> planned.after() >= 0)
                .map(planned -> new NewOffset(planned.topic(), planned.partition(), planned.after())).toList();
        if (offsets.isEmpty()) {
            return nothingDone(plan);
        }
        return change.apply(offsets).thenApply(removed -> new OffsetsView(true, removed, plan.stream().map(OffsetChange::of).toList()));
    }
}
