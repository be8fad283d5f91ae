package org.milena.web.topics;

import org.milena.broker.api.operation.OperationException;
import org.milena.web.page.InputException;
import org.milena.web.topics.BulkJob.Item;
import org.milena.web.topics.BulkJob.Stage;
import org.milena.web.topics.BulkJob.Status;

/** Plans and runs a {@link BulkJob}. Each item is authorized, audited and reported separately, and its failure does not stop the others. */
abstract class BulkSteps {

    /** Returns what the job would do to one topic or queue, and changes nothing. */
    abstract Item planItem(BulkJob job, String name);

    /** Applies the job to an item that its plan has marked as ready. */
    abstract void apply(BulkJob job, Item item);

    /** Changes nothing. An item for which the broker would refuse the action is skipped, with the cause. */
    final BulkJob plan(BulkJob job) {
        return job.withItems(Stage.PLANNED, job.items().stream().map(item -> plan(job, item.topic())).toList());
    }

    private Item plan(BulkJob job, String name) {
        try {
            return planItem(job, name);
        } catch (OperationException | InputException e) {
            return Item.skipped(name, e.getMessage());
        }
    }

    /** Runs a planned job. Any other is returned as it is, so a repeated request does no harm. */
    final BulkJob run(BulkJob job) {
        return job.stage() != Stage.PLANNED ? job
                : job.withItems(Stage.FINISHED, job.items().stream().map(item -> item.status() == Status.READY ? run(job, item) : item).toList());
    }

    private Item run(BulkJob job, Item item) {
        try {
            apply(job, item);
            return Item.unplanned(item.topic(), Status.DONE, item.detail());
        } catch (OperationException | InputException e) {
            return Item.unplanned(item.topic(), Status.FAILED, e.getMessage());
        }
    }
}
