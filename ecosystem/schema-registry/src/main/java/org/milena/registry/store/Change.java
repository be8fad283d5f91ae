package org.milena.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.milena.broker.api.registry.SchemaStorage.Entry;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.SchemaGuids;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.StoredConfig;
import org.milena.registry.model.SubjectNames;

/** The records of one change, planned against a state. They take effect when they are replayed. Not thread-safe. */
public final class Change {

    /** Below the default {@code max.message.bytes} of Kafka and Milena, so that the topic can be mirrored. */
    static final int MAX_BATCH_BYTES = 1_000_000;
    /** The framing of a record in a batch, and a soft deletion's longer value. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    private final RegistryState state;
    private final List<Entry> entries = new ArrayList<>();
    private final boolean upgradeFinished;
    private final boolean canRefuseAmbiguous;
    private final OptionalLong restoreGeneration;
    private boolean recordsHighestId;

    Change(RegistryState state, boolean upgradeFinished, boolean canRefuseAmbiguous, OptionalLong restoreGeneration) {
        this.state = state;
        this.upgradeFinished = upgradeFinished;
        this.canRefuseAmbiguous = canRefuseAmbiguous;
        this.restoreGeneration = restoreGeneration;
    }

    public RegistryState state() {
        return state;
    }

    public boolean isUpgradeFinished() {
        return upgradeFinished;
    }

    /** @param action what a broker of release 0.3 would ignore, misread or drop, as the subject of a sentence */
    public void requireUpgrade(String action) {
        requireUpgrade(upgradeFinished, action);
    }

    private static void requireUpgrade(boolean finished, String action) {
        if (!finished) {
            throw RegistryError.NOT_PERMITTED.exception(action + " is not possible while brokers of an earlier release can be in the cluster. "
                    + "Finish the rolling upgrade. It takes effect, also in a new cluster, once no broker has joined or left for 30 seconds");
        }
    }

    public void put(SchemaVersion version) {
        ObjectNode value = SchemaJson.write(version).put("deleted", version.deleted());
        add(new RecordKey(RecordKey.SCHEMA, version.subject(), version.version()),
                version.guid().equals(SchemaGuids.of(version.schema())) ? value : value.put("guid", version.guid().toString()));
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
     * @param scope  a subject or a context; null for the default context
     * @param config empty to remove it
     */
    public void setConfig(String scope, StoredConfig config) {
        RecordKey key = new RecordKey(RecordKey.CONFIG, scope, 0);
        if (config.isEmpty()) {
            state.settings().stored(scope).ifPresent(former -> remove(key));
        } else if (!config.equals(state.settings().stored(scope).orElse(null))) {
            List<String> extended = config.active().filter(name -> !Config.BASIC_MEMBERS.contains(name)).names();
            if (!extended.isEmpty()) {
                requireUpgrade("Setting " + String.join(", ", extended));
            }
            if (extended.contains(Config.REFUSE_AMBIGUOUS)) {
                requireUpgrade(canRefuseAmbiguous, "Setting " + Config.REFUSE_AMBIGUOUS);
            }
            add(key, about(scope).setAll(config.toJson(scope)));
        }
    }

    /** Removes a config, except for the members that an administrator has yet to confirm or discard. */
    public void clearConfig(String scope) {
        state.settings().stored(scope).ifPresent(stored -> setConfig(scope, new StoredConfig(Config.EMPTY, stored.unconfirmed())));
    }

    /** As {@link #setConfig}. */
    public void setMode(String scope, Mode mode) {
        RecordKey key = new RecordKey(RecordKey.MODE, scope, 0);
        boolean global = SubjectNames.GLOBAL_CONTEXT.equals(scope);
        Optional<Mode> own = state.settings().ownMode(scope);
        if (mode == null) {
            own.or(() -> state.settings().unconfirmedMode().filter(any -> global)).ifPresent(former -> remove(key));
        } else if (mode != own.orElse(null)) {
            ObjectNode value = about(scope).put("mode", mode.name());
            add(key, global ? value.set(StoredConfig.CONFIRMED, SchemaJson.array().add("mode")) : value);
        }
    }

    /** Stores the highest id ever assigned in each context, so that it outlasts the compaction of its schema. */
    public void recordHighestId() {
        if (!recordsHighestId) {
            recordsHighestId = true;
            state.contextsWithUnrecordedIds().forEach(context ->
                    add(RecordKey.highestId(context), SchemaJson.object().put("id", state.highestId(context))));
        }
    }

    /** Returns the id after which the context's next one is assigned. */
    public int lastId(String context) {
        int highest = state.highestId(context);
        return restoreGeneration.isEmpty() ? highest : IdBlocks.next(highest, restoreGeneration.getAsLong()) - 1;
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
        if (!key.type().equals(RecordKey.NOOP) && !SubjectNames.contextOf(key.subject()).isEmpty()) {
            requireUpgrade("Writing to a context");
        }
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
