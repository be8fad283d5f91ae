package org.milena.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaGuids;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.StoredConfig;
import org.milena.registry.model.SubjectNames;

/** Applies the topic's records to a state. A record that cannot be used is skipped with a warning, but its id is not assigned again. */
final class Replay {

    private static final Logger LOG = System.getLogger(Replay.class.getName());
    private static final int MAX_WARNINGS = 20;
    private static final Pattern ID = Pattern.compile("\"id\"\\s*:\\s*(\\d{1,9})\\b");

    private final RegistryState state;
    private int warnings;
    private boolean settingsChanged;
    private long reportedConfigs;

    Replay(RegistryState state) {
        this.state = state;
    }

    RegistryState state() {
        return state;
    }

    void apply(StoredRecord record) {
        String context = SubjectNames.DEFAULT_CONTEXT;
        try {
            if (record.key() == null) {
                throw unusable("It has no key");
            }
            RecordKey key = RecordKey.parse(record.key());
            if (key.type().equals(RecordKey.CONTEXT)) { // a context exists while it has subjects
                return;
            }
            if (key.subject() != null && !SubjectNames.qualify(context, key.subject()).equals(key.subject())) {
                throw unusable("The context in its subject is malformed");
            }
            context = SubjectNames.contextOf(key.subject());
            if (!key.type().equals(RecordKey.NOOP) && !Arrays.equals(record.key(), key.bytes())) {
                state.spelled(key, new String(record.key(), StandardCharsets.UTF_8), record.value() != null);
            }
            if (record.value() == null) {
                remove(key);
            } else if (record.value().length < record.valueBytes()) {
                throw unusable("It is larger than " + record.value().length + " bytes");
            } else if (!key.type().equals(RecordKey.NOOP) || key.equals(RecordKey.highestId(context))) {
                put(key, SchemaJson.parse(record.value()), record);
            }
        } catch (RegistryException e) {
            Matcher id = ID.matcher(record.value() == null ? "" : new String(record.value(), StandardCharsets.ISO_8859_1));
            if (id.find()) {
                state.reserveId(context, Integer.parseInt(id.group(1)));
            }
            ignore(record, e.getMessage());
        }
    }

    private void remove(RecordKey key) {
        switch (key.type()) {
            case RecordKey.SCHEMA -> state.remove(subject(key), key.version());
            case RecordKey.CONFIG -> state.setConfig(key.subject(), null);
            case RecordKey.MODE -> state.settings().setMode(key.subject(), null, true);
            default -> { } // the other types are events, not state
        }
    }

    private void put(RecordKey key, JsonNode value, StoredRecord record) {
        settingsChanged |= key.type().equals(RecordKey.CONFIG) || key.type().equals(RecordKey.MODE);
        switch (key.type()) {
            case RecordKey.SCHEMA -> putVersion(key, value, record);
            case RecordKey.CONFIG -> state.setConfig(key.subject(), StoredConfig.read(key.subject(), value));
            case RecordKey.MODE -> state.settings().setMode(key.subject(),
                    Mode.of(value.path("mode").asText()).orElseThrow(() -> unusable("Unknown mode")), value.has(StoredConfig.CONFIRMED));
            case RecordKey.DELETE_SUBJECT -> List.copyOf(state.versions(subject(key)).headMap(value.path("version").asInt(), true).values())
                    .forEach(version -> state.put(version.softDeleted()));
            case RecordKey.CLEAR_SUBJECT -> state.subjectsIn(key.subject()).forEach(this::removeSoftDeleted);
            case RecordKey.NOOP -> state.recordHighestId(SubjectNames.contextOf(key.subject()), value.path("id").asInt());
            default -> ignore(record, "Its key type is not supported");
        }
    }

    private void putVersion(RecordKey key, JsonNode value, StoredRecord record) {
        if (key.version() < 1 || !value.path("id").isInt()) {
            throw unusable("It has no version or no id");
        }
        Schema schema = SchemaJson.read(value).inContextOf(subject(key));
        UUID guid = SchemaGuids.parse(value.path("guid").asText()).orElseGet(() -> SchemaGuids.of(schema, value));
        SchemaVersion version = new SchemaVersion(subject(key), key.version(), value.get("id").asInt(), guid, schema,
                value.path("deleted").asBoolean());
        state.put(version);
        if (!state.versionsOf(schema.context(), version.id()).get(0).schema().equals(version.schema())) {
            warn(record, "is returned by its id only together with its subject", "An earlier record has id " + version.id() + " with another text");
        }
    }

    /** Runs at the end of the topic, because a later record may confirm an earlier one. */
    void reportUnconfirmedConfigs() {
        if (!settingsChanged) {
            return;
        }
        settingsChanged = false;
        long count = state.settings().unconfirmedScopes().size() + state.settings().unconfirmedMode().stream().count();
        if (count > reportedConfigs) {
            LOG.log(Level.WARNING, "Topic {0} has {1} configs of another registry with members that have no effect yet, such as aliases or default "
                    + "rules. A new version that would miss a rule is refused. Confirm or discard them in the console under Schemas, Global config, "
                    + "or at /milena/registry/unconfirmed-configs", SchemaStorage.TOPIC, count);
        }
        reportedConfigs = count;
    }

    private void ignore(StoredRecord record, String reason) {
        state.countIgnoredRecord();
        warn(record, "is ignored", reason);
    }

    private void removeSoftDeleted(String subject) {
        state.versions(subject).values().stream().filter(SchemaVersion::deleted).toList().forEach(each -> state.remove(subject, each.version()));
    }

    private static String subject(RecordKey key) {
        if (key.subject() == null) {
            throw unusable("It has no subject");
        }
        return key.subject();
    }

    private static RegistryException unusable(String reason) {
        return RegistryError.BAD_REQUEST.exception(reason);
    }

    private void warn(StoredRecord record, String effect, String reason) {
        if (warnings < MAX_WARNINGS) {
            LOG.log(Level.WARNING, "The record at offset {0} of topic {1} {2}. {3}. Check it in the console{4}", String.valueOf(record.offset()),
                    SchemaStorage.TOPIC, effect, reason.replaceAll("\\p{Cntrl}", " "),
                    ++warnings < MAX_WARNINGS ? "" : ". Further records are not reported");
        }
    }
}
