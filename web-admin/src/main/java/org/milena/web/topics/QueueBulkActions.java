package org.milena.web.topics;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Messages;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.settings.ConfigValues;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Item;
import org.milena.web.topics.BulkJob.Status;
import org.milena.web.topics.BulkJob.Subject;

/**
 * The bulk actions on queues. Only a queue without consumers is emptied or deleted, which is checked in the plan and again in the run.
 *
 * <p>Emptying moves the start offsets of the share group to the end, so other groups of the topic keep their messages. A JMS queue that has no group
 * yet is emptied like a topic. Deleting a JMS queue deletes its topic before its group: without the group, consumed messages would be delivered
 * again.
 */
final class QueueBulkActions extends BulkSteps {

    private static final String OVERRIDE = "GROUP_CONFIG";

    private final QueueOverviews queues;
    private final GroupOperations groups;
    private final ShareGroupOperations shares;
    private final BulkActions topicActions;
    private final Caller caller;

    QueueBulkActions(QueueOverviews queues, GroupOperations groups, ShareGroupOperations shares, BulkActions topicActions, Caller caller) {
        this.queues = queues;
        this.groups = groups;
        this.shares = shares;
        this.topicActions = topicActions;
        this.caller = caller;
    }

    @Override
    Item planItem(BulkJob job, String id) {
        Queue queue = describe(job, id);
        if (job.action() == Action.CONFIG) {
            return planConfig(job, id);
        }
        if (changesTopic(job, queue)) {
            return topicActions.planItem(job, id);
        }
        if (job.action() == Action.EMPTY && queue.messages().total() == 0) {
            return Item.skipped(id, text("empty"));
        }
        return Item.unplanned(id, Status.READY, unfinished(queue.messages()));
    }

    /** Refuses a queue to which the job must not be applied now. */
    private Queue describe(BulkJob job, String id) {
        Queue queue = Await.result(queues.describe(caller, id));
        if (!queue.hasGroup() && queue.kind() != Kind.JMS_QUEUE) {
            throw new InputException(text("missing"));
        }
        if (NameOwner.ofGroup(id).isInternal()) {
            throw new InputException(text("internal"));
        }
        if (job.action() != Action.CONFIG && queue.consumers() != 0) {
            throw new InputException(text(queue.consumers() < 0 ? "consumers.unknown" : "consumers"));
        }
        return queue;
    }

    private static boolean changesTopic(BulkJob job, Queue queue) {
        return queue.kind() == Kind.JMS_QUEUE && (job.action() == Action.DELETE || !queue.hasGroup());
    }

    private static String unfinished(Messages messages) {
        boolean isBound = !messages.totalExact() && messages.total() > 0;
        return text("unfinished", (isBound ? "≤ " : "") + Format.count(messages.total()));
    }

    private Item planConfig(BulkJob job, String id) {
        Await.result(shares.validateSettings(caller, id, job.change()));
        Optional<Setting> before = Await.result(shares.settings(caller, id)).stream().filter(each -> each.name().equals(job.config())).findFirst();
        String override = before.filter(each -> each.source().equals(OVERRIDE)).map(Setting::value).orElse(null);
        if (before.isEmpty() || Objects.equals(job.value(), override)) {
            return Item.skipped(id, text("unchanged"));
        }
        String after = job.value() == null ? text("default") : ConfigValues.describe(job.config(), job.value());
        return Item.unplanned(id, Status.READY, ConfigValues.describe(job.config(), before.get().value()) + " → " + after + ".");
    }

    @Override
    void apply(BulkJob job, Item item) {
        Queue queue = describe(job, item.topic());
        if (job.action() == Action.CONFIG) {
            Await.result(shares.alterSettings(caller, queue.id(), job.change()));
            return;
        }
        boolean isTopicPlanned = item.id() != null;
        if (isTopicPlanned != changesTopic(job, queue)) {
            throw new InputException(text("changed"));
        }
        if (isTopicPlanned) {
            topicActions.apply(job, item);
        }
        if (queue.hasGroup() && job.action() == Action.DELETE) {
            Await.result(groups.delete(caller, queue.id()));
        } else if (queue.hasGroup()) {
            skipToEnd(queue.id());
        }
    }

    /** The end is read now. A consumer may have passed the end that the preview saw, and moving back would deliver its messages again. */
    private void skipToEnd(String group) {
        List<PartitionName> partitions = Await.result(groups.progressOfAllPartitions(caller, group)).stream()
                .map(progress -> new PartitionName(progress.topic(), progress.partition())).toList();
        List<PlannedOffset> plan = Await.result(groups.planOffsets(caller, group, partitions, new OffsetTarget.Latest()));
        if (plan.isEmpty() || plan.stream().anyMatch(planned -> planned.after() < 0)) {
            throw new InputException(text("offsets.unknown"));
        }
        List<NewOffset> offsets = plan.stream().map(planned -> new NewOffset(planned.topic(), planned.partition(), planned.after())).toList();
        Await.result(groups.setOffsets(caller, group, offsets, Members.NONE));
    }

    private static String text(String key, Object... values) {
        return Subject.QUEUES.text(key, values);
    }
}
