package org.milena.web.topics;

import java.io.Serializable;
import java.util.List;
import org.milena.web.topics.Deletions.Cut;

/**
 * An action on several topics, from its selection to its results.
 *
 * @param config the config to change; null for other actions and before it is chosen
 * @param value  its new value; null to reset it
 */
public record BulkJob(Action action, Stage stage, String config, String value, List<Item> items) implements Serializable {

    /** What is done to each topic. */
    public enum Action { DELETE, EMPTY, CONFIG, RELEASE }

    /** A job for a config starts as SELECTED, any other as PLANNED. Confirming a PLANNED job makes it FINISHED. */
    public enum Stage { SELECTED, PLANNED, FINISHED }

    /** A READY item becomes DONE or FAILED. A SKIPPED one is never touched. */
    public enum Status {
        READY("info"), SKIPPED("warn"), DONE("good"), FAILED("bad");

        private final String badge;

        Status(String badge) {
            this.badge = badge;
        }

        /** The kind of badge that shows it. */
        public String getBadge() {
            return badge;
        }
    }

    /**
     * One topic of a job.
     *
     * @param id     the topic's id at the time of the plan
     * @param detail what will happen or has happened, or why not
     * @param cuts   the messages to delete, for {@link Action#EMPTY}
     */
    public record Item(String topic, String id, Status status, String detail, List<Cut> cuts) implements Serializable {

        static Item unplanned(String topic, Status status, String detail) {
            return new Item(topic, null, status, detail, List.of());
        }
    }

    static BulkJob selected(Action action, List<String> topics) {
        return new BulkJob(action, Stage.SELECTED, null, null, topics.stream().map(topic -> Item.unplanned(topic, Status.READY, "")).toList());
    }

    BulkJob withConfig(String name, String newValue) {
        return new BulkJob(action, stage, name, newValue, items);
    }

    BulkJob withItems(Stage next, List<Item> newItems) {
        return new BulkJob(action, next, config, value, newItems);
    }

    long count(Status status) {
        return items.stream().filter(item -> item.status() == status).count();
    }
}
