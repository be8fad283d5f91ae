package org.milena.web.topics;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.milena.web.page.Texts;
import org.milena.web.topics.Deletions.Cut;

/**
 * An action on several topics or queues, from its selection to its results.
 *
 * @param config the config to change; null for other actions and before it is chosen
 * @param value  its new value; null to reset it
 */
public record BulkJob(Subject subject, Action action, Stage stage, String config, String value, List<Item> items) implements Serializable {

    /** What the items are. */
    public enum Subject {
        TOPICS("Topics", "topic-bulk"), QUEUES("Queues", "queue-bulk");

        private final String bundle;
        private final String jobPage;

        Subject(String bundle, String jobPage) {
            this.bundle = bundle;
            this.jobPage = jobPage;
        }

        String text(String key, Object... values) {
            return Texts.of(bundle, "bulk." + key, values);
        }

        String jobPage() {
            return jobPage;
        }
    }

    /** What is done to each item. */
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
     * One topic or queue of a job.
     *
     * @param topic  the name of the topic, or the id of the queue
     * @param id     the topic's id at the time of the plan; null for a queue that has no topic of its own
     * @param detail what will happen or has happened, or why not
     * @param cuts   the messages to delete, for {@link Action#EMPTY}
     */
    public record Item(String topic, String id, Status status, String detail, List<Cut> cuts) implements Serializable {

        static Item unplanned(String topic, Status status, String detail) {
            return new Item(topic, null, status, detail, List.of());
        }

        static Item skipped(String topic, String cause) {
            return unplanned(topic, Status.SKIPPED, cause);
        }
    }

    static BulkJob selected(Action action, List<String> topics) {
        return selected(Subject.TOPICS, action, topics);
    }

    static BulkJob selected(Subject subject, Action action, List<String> names) {
        List<Item> items = names.stream().map(name -> Item.unplanned(name, Status.READY, "")).toList();
        return new BulkJob(subject, action, Stage.SELECTED, null, null, items);
    }

    BulkJob withConfig(String name, String newValue) {
        return new BulkJob(subject, action, stage, name, newValue, items);
    }

    BulkJob withItems(Stage next, List<Item> newItems) {
        return new BulkJob(subject, action, next, config, value, newItems);
    }

    /** The config change, in which null resets the config. */
    Map<String, String> change() {
        return Collections.singletonMap(config, value);
    }

    long count(Status status) {
        return items.stream().filter(item -> item.status() == status).count();
    }
}
