package org.milena.web.topics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigWarnings;

/** Estimates which messages a change of a topic's cleanup policy or retention deletes, and adds the {@link ConfigWarnings}. */
record ConfigEffects(TopicOperations topics, RecordOperations records, Caller caller, Instant now) {

    static final String POLICY = "cleanup.policy";
    static final String TIME = "retention.ms";
    static final String SIZE = "retention.bytes";
    static final String HELD = "milena.cleanup.held";
    private static final String SEGMENT = "segment.bytes";

    /** Whether the topic overrides the broker's default. */
    static boolean isOverride(Setting config) {
        return config.source().equals("TOPIC_CONFIG");
    }

    /** Whether a restore has suspended the topic's retention and compaction. */
    static boolean isHeld(List<Setting> configs) {
        return configs.stream().anyMatch(config -> config.name().equals(HELD) && Boolean.parseBoolean(config.value().strip()));
    }

    /**
     * The consequences in sentences; none for a harmless change.
     *
     * @param configs the topic's configs before the change
     * @param value   one that the broker accepts
     */
    List<String> of(String topic, List<Setting> configs, String name, String value) {
        Map<String, String> after = new HashMap<>();
        configs.forEach(config -> after.put(config.name(), config.value()));
        String policyBefore = after.get(POLICY);
        after.put(name, value);
        boolean deletes = after.get(POLICY).contains("delete");
        boolean releases = name.equals(HELD) && isHeld(configs) && !Boolean.parseBoolean(value.strip());
        boolean startsDeleting = releases || !policyBefore.contains("delete");

        TopicOverview summary = Await.result(topics.summary(caller, topic));
        List<String> effects = new ArrayList<>(ConfigWarnings.ofTopic(name, value, summary.replicationFactor()));
        effects.addAll(ofJms(name, value));
        effects.addAll(TieredEffects.of(name, after, summary.tiered()));
        if (policyBefore.contains("compact") != after.get(POLICY).contains("compact")) {
            effects.add(Texts.of("Topics", value.contains("compact") ? "effect.compact" : "effect.uncompact"));
        }
        if (releases && policyBefore.contains("compact")) {
            effects.add(Texts.of("Topics", "effect.release.compact"));
        }
        if (!deletes && List.of(POLICY, TIME, SIZE).contains(name)) {
            effects.add(Texts.of("Topics", "effect.ignored"));
        }
        long millis = Long.parseLong(after.get(TIME).strip());
        if (deletes && millis >= 0 && (startsDeleting || name.equals(TIME))) {
            effects.add(ofTime(topic, millis));
        }
        long bytes = Long.parseLong(after.get(SIZE).strip());
        if (deletes && bytes >= 0 && (startsDeleting || name.equals(SIZE))) {
            // Segments from before an override of segment.bytes may still exist.
            String defaultSegment = Await.result(topics.defaults(caller)).configs().get(SEGMENT);
            long segment = Math.max(Long.parseLong(after.get(SEGMENT).strip()), Long.parseLong(defaultSegment.strip()));
            effects.add(ofSize(summary, bytes, segment));
        }
        if (releases && effects.isEmpty()) {
            effects.add(Texts.of("Topics", "effect.release.nothing"));
        }
        if (releases) {
            effects.add(Texts.of("Topics", "effect.release.offsets"));
        }
        return effects.stream().distinct().collect(Collectors.toCollection(ArrayList::new));
    }

    /** The consequences for JMS clients. */
    static List<String> ofJms(String name, String value) {
        String text = value == null ? "" : value.strip();
        return switch (name) {
            case JmsOperations.DESTINATION_CONFIG ->
                    List.of(Texts.of("Jms", text.equals("queue") ? "effect.destination.queue" : "effect.destination.other"));
            case "milena.jms.body.type" -> List.of(Texts.of("Jms", "effect.body.type", text.equals("text") ? "TextMessage" : "BytesMessage"));
            case "milena.jms.expiry.topic" -> List.of(Texts.of("Jms", text.isEmpty() ? "effect.expiry.none" : "effect.expiry.topic"));
            default -> List.of();
        };
    }

    private String ofTime(String topic, long millis) {
        Instant cutoff = now.minusMillis(millis);
        List<CompletionStage<Long>> requests = IntStream.range(0, Await.result(topics.describe(caller, topic)).partitions().size())
                .mapToObj(partition -> records.offsets(caller, topic, partition)
                        .thenCombine(records.offsetAt(caller, topic, partition, cutoff), (offsets, at) -> Math.max(0, at - offsets.first()))
                        .exceptionally(unavailable -> null)).toList();
        List<Long> counts = requests.stream().map(Await::result).toList();
        if (counts.contains(null)) {
            return Texts.of("Topics", "effect.unknown");
        }
        long older = counts.stream().mapToLong(Long::longValue).sum();
        return Texts.of("Topics", older > 0 ? "effect.time" : "effect.time.nothing", Format.count(older), Format.duration(millis));
    }

    /**
     * Retention deletes whole segments, and only while the partition still exceeds the limit. A partition can therefore stay above the limit by
     * less than a segment.
     *
     * @param limit   per partition, in bytes
     * @param segment the largest size of a segment
     */
    static String ofSize(TopicOverview topic, long limit, long segment) {
        long bytes = topic.totalBytes();
        if (topic.messages() < 0 || bytes < 0) {
            return Texts.of("Topics", "effect.unknown");
        } else if (bytes <= limit) {
            return Texts.of("Topics", "effect.size.nothing");
        } else if (limit == 0) {
            return Texts.of("Topics", "effect.size.all");
        } else if (bytes / topic.partitions() <= limit + segment) {
            return Texts.of("Topics", "effect.size.maybe", Format.bytes(segment));
        }
        return Texts.of("Topics", "effect.size", Format.bytes(bytes - topic.partitions() * (limit + segment)), Format.bytes(segment));
    }
}
