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
import java.util.stream.Stream;
import org.milena.registry.model.Reference;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.StoredConfig;
import org.milena.registry.model.SubjectNames;
import org.milena.schema.wire.SchemaId;

/**
 * All schemas, configs and modes, as of an offset of the topic. One thread at a time changes it, by {@link Replay}. Any thread reads it without a
 * lock, and sees each record's change either completely or in part, but never an older state than {@link #nextOffset} states.
 */
public final class RegistryState {

    /** The objects and map entries of one version, beside its texts. */
    private static final int VERSION_OVERHEAD_BYTES = 500;

    private final String topicId;
    private final ConcurrentNavigableMap<String, NavigableMap<Integer, SchemaVersion>> subjects = new ConcurrentSkipListMap<>();
    /** By id and by GUID. The lists cover all contexts, and are immutable and never empty. */
    private final Map<SchemaId, List<SchemaVersion>> byId = new ConcurrentHashMap<>();
    private final Map<Schema, Integer> idsByContent = new ConcurrentHashMap<>();
    private final Map<Position, Set<Position>> referrers = new ConcurrentHashMap<>();
    private final Settings settings = new Settings();
    /** How other registries have spelled a key. Each spelling needs its own tombstone. */
    private final Map<RecordKey, Set<String>> spellings = new ConcurrentHashMap<>();
    private final Map<String, Integer> highestIds = new ConcurrentHashMap<>();
    private final Map<String, Integer> recordedHighestIds = new ConcurrentHashMap<>();
    private volatile long nextOffset;
    private volatile int ignoredRecords;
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

    /** The subjects that a {@link Settings scope} covers. */
    public Stream<String> subjectsIn(String scope) {
        String context = SubjectNames.contextOf(scope);
        return !SubjectNames.isContext(scope) ? Stream.of(scope)
                : subjects().stream().filter(each -> context.equals(SubjectNames.GLOBAL_CONTEXT) || SubjectNames.contextOf(each).equals(context));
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

    /** The versions that have this id or GUID in any context, including the soft-deleted ones. */
    public List<SchemaVersion> versionsOf(SchemaId id) {
        return byId.getOrDefault(id, List.of());
    }

    public List<SchemaVersion> versionsOf(String context, int id) {
        return versionsOf(SchemaId.of(id)).stream().filter(version -> version.schema().context().equals(context)).toList();
    }

    /** @param reference one of {@link Schema#qualifiedReferences} */
    public Optional<SchemaVersion> target(Reference reference) {
        return Optional.ofNullable(versions(reference.subject()).get(reference.version()));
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

    public Settings settings() {
        return settings;
    }

    /** The highest id ever assigned in a context, even if its schema has been deleted permanently. */
    public int highestId(String context) {
        return highestIds.getOrDefault(context, 0);
    }

    /** How many records of the topic could not be used. */
    public int ignoredRecords() {
        return ignoredRecords;
    }

    /** Increases whenever an id or a reference may stand for another schema, so that caches of anything derived from versions can be dropped. */
    public long deletions() {
        return deletions;
    }

    public long estimatedBytes() {
        return estimatedBytes + settings.estimatedBytes();
    }

    String topicId() {
        return topicId;
    }

    long nextOffset() {
        return nextOffset;
    }

    List<String> contextsWithUnrecordedIds() {
        return highestIds.keySet().stream().filter(context -> highestId(context) > recordedHighestIds.getOrDefault(context, 0)).toList();
    }

    Collection<String> spellings(RecordKey key) {
        return spellings.getOrDefault(key, Set.of());
    }

    void advanceTo(long offset) {
        nextOffset = offset;
    }

    void countIgnoredRecord() {
        ignoredRecords++;
    }

    void reserveId(String context, int id) {
        highestIds.merge(context, Math.max(0, id), Math::max);
    }

    void recordHighestId(String context, int id) {
        reserveId(context, id);
        recordedHighestIds.put(context, id);
    }

    void spelled(RecordKey key, String spelling, boolean present) {
        update(spellings, key, spelling, present);
    }

    void put(SchemaVersion record) {
        SchemaVersion former = versions(record.subject()).get(record.version());
        if (former != null && (former.id() != record.id() || !former.guid().equals(record.guid()) || !former.schema().equals(record.schema()))) {
            remove(record.subject(), record.version());
            former = null;
        }
        List<SchemaVersion> sharing = versionsOf(SchemaId.of(record.id()));
        Schema schema = sharing.stream().map(SchemaVersion::schema).filter(record.schema()::equals).findFirst().orElse(record.schema());
        SchemaVersion version = record.withSchema(schema);
        if (former == null) {
            estimatedBytes += size(version);
        }
        reserveId(schema.context(), version.id());
        index(former, version);
        idsByContent.putIfAbsent(schema, version.id());
        subjects.computeIfAbsent(version.subject(), name -> new ConcurrentSkipListMap<>()).put(version.version(), version);
        link(version, true);
        if (sharing.stream().anyMatch(other -> !other.schema().context().equals(schema.context()))) {
            deletions++;
        }
    }

    /** Adds, replaces or removes a version in the lists of its id and its GUID. One of the arguments may be null. */
    private void index(SchemaVersion former, SchemaVersion next) {
        SchemaVersion either = next == null ? former : next;
        for (SchemaId id : List.of(SchemaId.of(either.id()), SchemaId.of(either.guid()))) {
            List<SchemaVersion> versions = new ArrayList<>(versionsOf(id));
            if (former == null) {
                versions.add(next);
            } else if (next == null) {
                versions.remove(former);
            } else {
                versions.set(versions.indexOf(former), next);
            }
            byId.compute(id, (same, replaced) -> versions.isEmpty() ? null : List.copyOf(versions));
        }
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
        index(version, null);
        if (versionsOf(SchemaId.of(version.id())).stream().noneMatch(each -> each.schema().equals(version.schema()))) {
            idsByContent.remove(version.schema(), version.id());
        }
        link(version, false);
        estimatedBytes -= size(version);
        deletions++;
    }

    void setConfig(String scope, StoredConfig config) {
        String target = scope == null ? null : settings.target(scope);
        settings.setConfig(scope, config);
        if (scope != null && !settings.target(scope).equals(target)) {
            deletions++;
        }
    }

    private void link(SchemaVersion version, boolean present) {
        for (Reference reference : version.schema().qualifiedReferences()) {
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
        return VERSION_OVERHEAD_BYTES + version.subject().length() + schema.text().length() + schema.contract().length()
                + schema.references().stream().mapToLong(each -> VERSION_OVERHEAD_BYTES + each.name().length() + each.subject().length()).sum();
    }
}
