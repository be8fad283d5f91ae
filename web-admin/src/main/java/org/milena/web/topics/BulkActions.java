package org.milena.web.topics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Item;
import org.milena.web.topics.BulkJob.Status;
import org.milena.web.topics.Deletions.Cut;

/** The bulk actions on topics. */
final class BulkActions extends BulkSteps {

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

    @Override
    Item planItem(BulkJob job, String name) {
        TopicOverview topic = Await.result(topics.summary(caller, name));
        if (NameOwner.ofTopic(name).isInternal() && job.action() != Action.RELEASE) {
            return Item.skipped(name, Texts.of("Topics", "bulk.internal"));
        }
        return switch (job.action()) {
            case DELETE -> deletions.topicObstacle(topic).map(cause -> Item.skipped(name, cause))
                    .orElseGet(() -> ready(topic, List.of(), Deletions.contents(topic)));
            case EMPTY -> deletions.messageObstacle(topic).map(cause -> Item.skipped(name, cause)).orElseGet(() -> planEmptying(topic));
            case CONFIG -> planConfig(topic, job);
            case RELEASE -> planRelease(topic);
        };
    }

    private Item planEmptying(TopicOverview topic) {
        List<Cut> cuts = deletions.planAll(topic);
        long messages = Deletions.messages(cuts);
        return messages == 0 ? Item.skipped(topic.name(), Texts.of("Topics", "cleanup.nothing"))
                : ready(topic, cuts, Texts.of("Topics", "bulk.messages", Format.count(messages)));
    }

    private Item planConfig(TopicOverview topic, BulkJob job) {
        String name = job.config();
        Await.result(topics.validateSettings(caller, topic.name(), job.change()));
        List<Setting> configs = Await.result(topics.settings(caller, topic.name()));
        Optional<Setting> before = configs.stream().filter(config -> config.name().equals(name)).findFirst();
        String override = before.filter(ConfigEffects::isOverride).map(Setting::value).orElse(null);
        if (before.isEmpty() || (job.value() == null ? override == null : job.value().equals(override))) {
            return Item.skipped(topic.name(), Texts.of("Topics", "bulk.unchanged"));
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
            return Item.skipped(topic.name(), Texts.of("Topics", "bulk.not.held"));
        }
        return ready(topic, List.of(), String.join(" ", effects.of(topic.name(), configs, ConfigEffects.HELD, "false")));
    }

    private static Item ready(TopicOverview topic, List<Cut> cuts, String detail) {
        return new Item(topic.name(), topic.id(), Status.READY, detail, cuts);
    }

    @Override
    void apply(BulkJob job, Item item) {
        deletions.requireSameTopic(item.topic(), item.id());
        switch (job.action()) {
            case DELETE -> Await.result(topics.delete(caller, item.topic()));
            case EMPTY -> deletions.deleteMessages(item.topic(), item.cuts());
            case CONFIG -> Await.result(topics.alterSettings(caller, item.topic(), job.change()));
            case RELEASE -> Await.result(topics.alterSettings(caller, item.topic(), RELEASE));
        }
    }
}
