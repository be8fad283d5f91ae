package org.milena.registry.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.Reference;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;

/**
 * All schemas, configs and modes, as of an offset of the topic. One thread at a time changes it, by {@link Replay}. Any thread reads it without a
 * lock, and sees each record's change either completely or in part, but never an older state than {@link #nextOffset} states.
 */
public final class RegistryState {

    /** The maps have no null key. No subject has this name. */
    private static final String GLOBAL = "";
    /** The objects and map entries of one version, beside its texts. */
    private static final int VERSION_OVERHEAD_BYTES = 400;

    private final String topicId;
    private final ConcurrentNavigableMap<String, NavigableMap<Integer, SchemaVersion>> subjects = new ConcurrentSkipListMap<>();
    /** The lists are immutable and never empty. */
    private final Map<Integer, List<SchemaVersion>> byId = new ConcurrentHashMap<>();
    private final Map<Schema, Integer> idsByContent = new ConcurrentHashMap<>();
    private final Map<Position, Set<Position>> referrers = new ConcurrentHashMap<>();
    private final Map<String, Config> configs = new ConcurrentHashMap<>();
    private final Map<String, Mode> modes = new ConcurrentHashMap<>();
    /** How other registries have spelled a key. Each spelling needs its own tombstone. */
    private final Map<RecordKey, Set<String>> spellings = new ConcurrentHashMap<>();
    private volatile long nextOffset;
    private volatile int highestId;
    private volatile int recordedHighestId;
    private volatile long deletions;
    private volatile long estimatedBytes;

    private record Position(String subject, int version) {
    }

    /** @param topicId null while there is no topic */
    RegistryState(String topicId, long deletions) {
        this.topicId = topicId;
        this.deletions = deletions;
    }

    /** The names of all subjects in order, including those whose versions are all soft-deleted. */
    public NavigableSet<String> subjects() {
        return Collections.unmodifiableNavigableSet(subjects.keySet());
    }

    /** A subject's versions by number, including the soft-deleted ones; empty for an unknown subject. */
    public NavigableMap<Integer, SchemaVersion> versions(String subject) {
        return Collections.unmodifiableNavigableMap(subjects.getOrDefault(subject, Collections.emptyNavigableMap()));
    }

    public Optional<SchemaVersion> latest(String subject, boolean deleted) {
        for (SchemaVersion version : versions(subject).descendingMap().values()) {
            if (deleted || !version.deleted()) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    /** The versions that have this id, including the soft-deleted ones. */
    public List<SchemaVersion> versionsOf(int id) {
        return byId.getOrDefault(id, List.of());
    }

    /** The id of the schema that is stored with exactly this text. */
    public Optional<Integer> idOf(Schema schema) {
        return Optional.ofNullable(idsByContent.get(schema));
    }

    /** The versions that refer to this one directly, including the soft-deleted ones. */
    public List<SchemaVersion> referrers(SchemaVersion target) {
        return referrers.getOrDefault(new Position(target.subject(), target.version()), Set.of()).stream()
                .flatMap(each -> Optional.ofNullable(versions(each.subject()).get(each.version())).stream())
                .sorted(Comparator.comparingInt(SchemaVersion::id)).toList();
    }

    /** @param subject null for the global config */
    public Optional<Config> ownConfig(String subject) {
        return Optional.ofNullable(configs.get(scope(subject)));
    }

    /** The config in effect. */
    public Config config(String subject) {
        Config global = ownConfig(null).orElse(Config.DEFAULT).orElse(Config.DEFAULT);
        return ownConfig(subject).orElse(global).orElse(global);
    }

    /** @param subject null for the global mode */
    public Optional<Mode> ownMode(String subject) {
        return Optional.ofNullable(modes.get(scope(subject)));
    }

    /** The mode in effect. */
    public Mode mode(String subject) {
        Mode global = ownMode(null).orElse(Mode.READWRITE);
        return global == Mode.READONLY_OVERRIDE ? global : ownMode(subject).orElse(global);
    }

    /** The highest id ever assigned, even if its schema has been deleted permanently. */
    public int highestId() {
        return highestId;
    }

    /** Increases whenever a version is removed or replaced, so that caches of anything derived from versions can be dropped. */
    public long deletions() {
        return deletions;
    }

    public long estimatedBytes() {
        return estimatedBytes;
    }

    String topicId() {
        return topicId;
    }

    long nextOffset() {
        return nextOffset;
    }

    int recordedHighestId() {
        return recordedHighestId;
    }

    Collection<String> spellings(RecordKey key) {
        return spellings.getOrDefault(key, Set.of());
    }

    void advanceTo(long offset) {
        nextOffset = offset;
    }

    void reserveId(int id) {
        highestId = Math.max(highestId, id);
    }

    void recordHighestId(int id) {
        reserveId(id);
        recordedHighestId = id;
    }

    void spelled(RecordKey key, String spelling, boolean present) {
        update(spellings, key, spelling, present);
    }

    void put(SchemaVersion record) {
        SchemaVersion former = versions(record.subject()).get(record.version());
        if (former != null && (former.id() != record.id() || !former.schema().equals(record.schema()))) {
            remove(record.subject(), record.version());
            former = null;
        }
        List<SchemaVersion> sharing = new ArrayList<>(versionsOf(record.id()));
        Schema schema = !sharing.isEmpty() && sharing.get(0).schema().equals(record.schema()) ? sharing.get(0).schema() : record.schema();
        SchemaVersion version = new SchemaVersion(record.subject(), record.version(), record.id(), schema, record.deleted());
        if (former == null) {
            sharing.add(version);
            estimatedBytes += size(version);
        } else {
            sharing.set(sharing.indexOf(former), version);
        }
        reserveId(version.id());
        byId.put(version.id(), List.copyOf(sharing));
        idsByContent.putIfAbsent(schema, version.id());
        subjects.computeIfAbsent(version.subject(), name -> new ConcurrentSkipListMap<>()).put(version.version(), version);
        link(version, true);
    }

    void remove(String subject, int number) {
        NavigableMap<Integer, SchemaVersion> versions = subjects.get(subject);
        SchemaVersion version = versions == null ? null : versions.remove(number);
        if (version == null) {
            return;
        }
        if (versions.isEmpty()) {
            subjects.remove(subject);
        }
        List<SchemaVersion> others = versionsOf(version.id()).stream().filter(each -> each != version).toList();
        if (others.isEmpty()) {
            byId.remove(version.id());
        } else {
            byId.put(version.id(), others);
        }
        if (others.stream().noneMatch(each -> each.schema().equals(version.schema()))) {
            idsByContent.remove(version.schema(), version.id());
        }
        link(version, false);
        estimatedBytes -= size(version);
        deletions++;
    }

    void setConfig(String subject, Config config) {
        configs.compute(scope(subject), (name, former) -> resized(name, former, config));
    }

    void setMode(String subject, Mode mode) {
        modes.compute(scope(subject), (name, former) -> resized(name, former, mode));
    }

    private <T> T resized(String subject, T former, T next) {
        estimatedBytes += (VERSION_OVERHEAD_BYTES + subject.length()) * ((next == null ? 0L : 1L) - (former == null ? 0L : 1L));
        return next;
    }

    private void link(SchemaVersion version, boolean present) {
        for (Reference reference : version.schema().references()) {
            update(referrers, new Position(reference.subject(), reference.version()), new Position(version.subject(), version.version()), present);
        }
    }

    private static <K, V> void update(Map<K, Set<V>> sets, K key, V value, boolean present) {
        if (present) {
            sets.computeIfAbsent(key, absent -> ConcurrentHashMap.newKeySet(2)).add(value);
        } else {
            sets.computeIfPresent(key, (same, values) -> values.remove(value) && values.isEmpty() ? null : values);
        }
    }

    private static long size(SchemaVersion version) {
        Schema schema = version.schema();
        return VERSION_OVERHEAD_BYTES + version.subject().length() + schema.text().length()
                + schema.references().stream().mapToLong(each -> VERSION_OVERHEAD_BYTES + each.name().length() + each.subject().length()).sum();
    }

    private static String scope(String subject) {
        return subject == null ? GLOBAL : subject;
    }
}
