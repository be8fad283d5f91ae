package org.milena.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.milena.broker.api.registry.SchemaStorage.Entry;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;

/** The records of one change, planned against a state. They take effect when they are replayed. Not thread-safe. */
public final class Change {

    /** Below the default {@code max.message.bytes} of Kafka and Milena, so that the topic can be mirrored. */
    static final int MAX_BATCH_BYTES = 1_000_000;
    /** The framing of a record in a batch, and a soft deletion's longer value. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    private final RegistryState state;
    private final List<Entry> entries = new ArrayList<>();
    private boolean recordsHighestId;

    Change(RegistryState state) {
        this.state = state;
    }

    public RegistryState state() {
        return state;
    }

    public void put(SchemaVersion version) {
        add(new RecordKey(RecordKey.SCHEMA, version.subject(), version.version()), SchemaJson.write(version).put("deleted", version.deleted()));
    }

    public void remove(SchemaVersion version) {
        recordHighestId();
        remove(new RecordKey(RecordKey.SCHEMA, version.subject(), version.version()));
    }

    /** Soft-deletes all versions in one record. It replaces the subject's earlier record of this type, so it must cover the deleted ones too. */
    public void softDeleteSubject(String subject) {
        add(new RecordKey(RecordKey.DELETE_SUBJECT, subject, 0),
                SchemaJson.object().put("subject", subject).put("version", state.versions(subject).lastKey()));
    }

    /**
     * @param subject null for the global config
     * @param config  null to remove it
     */
    public void setConfig(String subject, Config config) {
        RecordKey key = new RecordKey(RecordKey.CONFIG, subject, 0);
        if (config == null) {
            state.ownConfig(subject).ifPresent(former -> remove(key));
        } else if (!config.equals(state.ownConfig(subject).orElse(null))) {
            ObjectNode value = about(subject);
            if (config.normalize() != null) {
                value.put("normalize", config.normalize());
            }
            add(key, config.level() == null ? value : value.put("compatibilityLevel", config.level().name()));
        }
    }

    /** As {@link #setConfig}. */
    public void setMode(String subject, Mode mode) {
        RecordKey key = new RecordKey(RecordKey.MODE, subject, 0);
        if (mode == null) {
            state.ownMode(subject).ifPresent(former -> remove(key));
        } else if (mode != state.ownMode(subject).orElse(null)) {
            add(key, about(subject).put("mode", mode.name()));
        }
    }

    /** Stores the highest id ever assigned, so that it outlasts the compaction of its schema. */
    public void recordHighestId() {
        if (!recordsHighestId && state.highestId() > state.recordedHighestId()) {
            recordsHighestId = true;
            add(RecordKey.HIGHEST_ID, SchemaJson.object().put("id", state.highestId()));
        }
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Only the permanent deletion of a subject with thousands of versions needs more than one batch. */
    List<List<Entry>> batches() {
        List<List<Entry>> batches = new ArrayList<>();
        long bytes = MAX_BATCH_BYTES;
        for (Entry entry : entries) {
            bytes += size(entry);
            if (bytes > MAX_BATCH_BYTES) {
                batches.add(new ArrayList<>());
                bytes = size(entry);
            }
            batches.get(batches.size() - 1).add(entry);
        }
        return batches;
    }

    private void add(RecordKey key, ObjectNode value) {
        Entry entry = new Entry(key.bytes(), SchemaJson.bytes(value));
        if (size(entry) > MAX_BATCH_BYTES) {
            throw RegistryError.SCHEMA_TOO_LARGE.exception("The schema is too large: its record has " + size(entry) + " bytes, and the limit is "
                    + MAX_BATCH_BYTES + ". Split it by using references");
        }
        entries.add(entry);
    }

    private void remove(RecordKey key) {
        state.spellings(key).forEach(spelling -> entries.add(new Entry(spelling.getBytes(StandardCharsets.UTF_8), null)));
        entries.add(new Entry(key.bytes(), null));
    }

    private static ObjectNode about(String subject) {
        return subject == null ? SchemaJson.object() : SchemaJson.object().put("subject", subject);
    }

    private static int size(Entry entry) {
        return RECORD_OVERHEAD_BYTES + entry.key().length + (entry.value() == null ? 0 : entry.value().length);
    }
}
