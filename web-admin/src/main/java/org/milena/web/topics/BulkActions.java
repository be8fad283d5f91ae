package org.milena.web.topics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Item;
import org.milena.web.topics.BulkJob.Stage;
import org.milena.web.topics.BulkJob.Status;
import org.milena.web.topics.Deletions.Cut;

/** Plans and runs a {@link BulkJob}. Each topic is authorized, audited and reported separately, and its failure does not stop the others. */
final class BulkActions {

    private static final Map<String, String> RELEASE = Collections.singletonMap(ConfigEffects.HELD, null);

    private final TopicOperations topics;
    private final Caller caller;
    private final Deletions deletions;
    private final ConfigEffects effects;

    BulkActions(TopicOperations topics, RecordOperations records, Caller caller, Instant now) {
        this.topics = topics;
        this.caller = caller;
        this.deletions = new Deletions(topics, records, caller);
        this.effects = new ConfigEffects(topics, records, caller, now);
    }

    /** Changes nothing. A topic for which the broker would refuse the action is skipped, with the cause. */
    BulkJob plan(BulkJob job) {
        return job.withItems(Stage.PLANNED, job.items().stream().map(item -> plan(job, item.topic())).toList());
    }

    private Item plan(BulkJob job, String name) {
        try {
            TopicOverview topic = Await.result(topics.summary(caller, name));
            if (NameOwner.ofTopic(name).isInternal() && job.action() != Action.RELEASE) {
                return skipped(name, Texts.of("Topics", "bulk.internal"));
            }
            return switch (job.action()) {
                case DELETE -> deletions.topicObstacle(topic).map(cause -> skipped(name, cause))
                        .orElseGet(() -> ready(topic, List.of(), Deletions.contents(topic)));
                case EMPTY -> deletions.messageObstacle(topic).map(cause -> skipped(name, cause)).orElseGet(() -> planEmptying(topic));
                case CONFIG -> planConfig(topic, job);
                case RELEASE -> planRelease(topic);
            };
        } catch (OperationException e) {
            return skipped(name, e.getMessage());
        }
    }

    private Item planEmptying(TopicOverview topic) {
        List<Cut> cuts = deletions.planAll(topic);
        long messages = Deletions.messages(cuts);
        return messages == 0 ? skipped(topic.name(), Texts.of("Topics", "cleanup.nothing"))
                : ready(topic, cuts, Texts.of("Topics", "bulk.messages", Format.count(messages)));
    }

    private Item planConfig(TopicOverview topic, BulkJob job) {
        String name = job.config();
        Await.result(topics.validateSettings(caller, topic.name(), change(job)));
        List<Setting> configs = Await.result(topics.settings(caller, topic.name()));
        Optional<Setting> before = configs.stream().filter(config -> config.name().equals(name)).findFirst();
        String override = before.filter(ConfigEffects::isOverride).map(Setting::value).orElse(null);
        if (before.isEmpty() || (job.value() == null ? override == null : job.value().equals(override))) {
            return skipped(topic.name(), Texts.of("Topics", "bulk.unchanged"));
        }
        String after = job.value() != null ? job.value() : Await.result(topics.defaults(caller)).configs().get(name);
        List<String> sentences = new ArrayList<>();
        sentences.add(ConfigValues.describe(name, before.get().value()) + " → " + ConfigValues.describe(name, after) + ".");
        sentences.addAll(effects.of(topic.name(), configs, name, after));
        return ready(topic, List.of(), String.join(" ", sentences));
    }

    private Item planRelease(TopicOverview topic) {
        Await.result(topics.validateSettings(caller, topic.name(), RELEASE));
        List<Setting> configs = Await.result(topics.settings(caller, topic.name()));
        if (!ConfigEffects.isHeld(configs)) {
            return skipped(topic.name(), Texts.of("Topics", "bulk.not.held"));
        }
        return ready(topic, List.of(), String.join(" ", effects.of(topic.name(), configs, ConfigEffects.HELD, "false")));
    }

    private static Map<String, String> change(BulkJob job) {
        return Collections.singletonMap(job.config(), job.value());
    }

    private static Item ready(TopicOverview topic, List<Cut> cuts, String detail) {
        return new Item(topic.name(), topic.id(), Status.READY, detail, cuts);
    }

    private static Item skipped(String topic, String cause) {
        return Item.unplanned(topic, Status.SKIPPED, cause);
    }

    /** Runs a planned job. Any other is returned as it is, so a repeated request does no harm. */
    BulkJob run(BulkJob job) {
        return job.stage() != Stage.PLANNED ? job
                : job.withItems(Stage.FINISHED, job.items().stream().map(item -> item.status() == Status.READY ? run(job, item) : item).toList());
    }

    private Item run(BulkJob job, Item item) {
        try {
            deletions.requireSameTopic(item.topic(), item.id());
            switch (job.action()) {
                case DELETE -> Await.result(topics.delete(caller, item.topic()));
                case EMPTY -> deletions.deleteMessages(item.topic(), item.cuts());
                case CONFIG -> Await.result(topics.alterSettings(caller, item.topic(), change(job)));
                case RELEASE -> Await.result(topics.alterSettings(caller, item.topic(), RELEASE));
            }
            return Item.unplanned(item.topic(), Status.DONE, item.detail());
        } catch (OperationException | InputException e) {
            return Item.unplanned(item.topic(), Status.FAILED, e.getMessage());
        }
    }
}
