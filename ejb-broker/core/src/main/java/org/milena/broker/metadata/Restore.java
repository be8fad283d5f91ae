package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The recovery point from which this cluster was restored, as one resource of {@link MetadataKinds#RESTORE}. It stays for the life of the cluster, so
 * that whatever was in progress at the point is recognized at each load of a coordinator.
 *
 * @param point             as operators name it
 * @param pointMs           the instant of the point
 * @param generation        grows with each restore. A cluster that was never restored has 0
 * @param epochFloor        all restored records have a lower leader epoch, and the restored partitions' own records at least this one
 * @param coordinatorTopics the ids of {@code __consumer_offsets} and {@code __transaction_state}, as far as the point has them
 * @param outcomes          of the XA branches that were decided shortly after the point; true for a commit
 */
public record Restore(String point, long pointMs, Mode mode, long generation, int epochFloor, Set<Uuid> coordinatorTopics,
                      Map<Branch, Boolean> outcomes) {

    /** What the cluster may do with the bucket. */
    public enum Mode {
        /** It has taken the bucket over from the cluster of the point. */
        TAKEN_OVER,
        /** It was promoted while the bucket was unavailable, and registers its generation when it first reaches one. */
        WITHOUT_BUCKET,
        /** It only reads the bucket, and runs neither connectors nor queries. */
        REHEARSAL
    }

    /** A prepared XA branch, by the producer id and epoch of its records. */
    public record Branch(long producerId, short producerEpoch) {
    }

    private static final String NAME = "restore";
    private static final String OUTCOME = "outcome.";

    /** Empty if the cluster was never restored from a recovery point. */
    public static Optional<Restore> of(MetadataImage image) {
        return Optional.ofNullable(image.get(MetadataKinds.RESTORE).get(NAME));
    }

    /** Empty until the import of the point is complete. */
    public static Optional<Restore> in(MetadataStore store) {
        String type = MetadataKinds.RESTORE.type();
        return Optional.ofNullable(MetadataKinds.RESTORE.decode(Map.of(type, store.loadConfigs(type))).get(NAME));
    }

    public static long generationOf(MetadataImage image) {
        return of(image).map(Restore::generation).orElse(0L);
    }

    public static boolean isRehearsal(MetadataImage image) {
        return of(image).filter(restore -> restore.mode == Mode.REHEARSAL).isPresent();
    }

    /** Whether a batch in a coordinator's topic was written before the restore. */
    public boolean isInherited(Uuid topicId, int leaderEpoch) {
        return leaderEpoch < epochFloor && coordinatorTopics.contains(topicId);
    }

    public Restore takenOverAs(long registeredGeneration) {
        return new Restore(point, pointMs, Mode.TAKEN_OVER, registeredGeneration, epochFloor, coordinatorTopics, outcomes);
    }

    /** Stores this, and returns the next image for the caller to publish. */
    public MetadataImage write(MetadataStore store, MetadataImage image) {
        return MetadataKinds.RESTORE.write(store, image, NAME, this, Set.of());
    }

    Map<String, String> encode() {
        Map<String, String> entries = new HashMap<>(Map.of("point", point, "point.ms", String.valueOf(pointMs), "mode", mode.name(),
                "generation", String.valueOf(generation), "epoch.floor", String.valueOf(epochFloor)));
        if (!coordinatorTopics.isEmpty()) {
            entries.put("coordinator.topics", coordinatorTopics.stream().map(Uuid::toString).sorted().collect(Collectors.joining(",")));
        }
        outcomes.forEach((branch, isCommit) -> entries.put(OUTCOME + branch.producerId() + "." + branch.producerEpoch(), String.valueOf(isCommit)));
        return entries;
    }

    static Restore decode(Map<String, String> entries) {
        Map<Branch, Boolean> outcomes = new HashMap<>();
        entries.forEach((name, value) -> {
            if (name.startsWith(OUTCOME)) {
                String[] parts = name.split("\\.");
                outcomes.put(new Branch(Long.parseLong(parts[1]), Short.parseShort(parts[2])), Boolean.valueOf(value));
            }
        });
        Set<Uuid> topics = Stream.of(entries.getOrDefault("coordinator.topics", "").split(",")).filter(id -> !id.isEmpty()).map(Uuid::fromString)
                .collect(Collectors.toUnmodifiableSet());
        return new Restore(entries.get("point"), Long.parseLong(entries.get("point.ms")), Mode.valueOf(entries.get("mode")),
                Long.parseLong(entries.get("generation")), Integer.parseInt(entries.get("epoch.floor")), topics, Map.copyOf(outcomes));
    }
}
