package org.milena.registry;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.StoredConfig;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.Change;
import org.milena.registry.store.LogReader;
import org.milena.registry.store.LogWriter;
import org.milena.registry.store.LogWriter.Written;
import org.milena.registry.store.RegistryState;
import org.milena.registry.store.Settings;
import org.milena.schema.format.ProtobufIdentity.Sender;

/**
 * One caller's changes. Each method blocks until its change is committed, or fails with a {@link RegistryException}. Changes and refusals are
 * audited; a request that changes nothing is not. For configs and modes, the subject may be a context, or null for the default context.
 */
public final class RegistryEditor {

    private static final Logger LOG = System.getLogger(RegistryEditor.class.getName());
    private static final int MAX_LOGGED_WARNINGS = 10;

    private final Parts parts;
    private final Rights rights;

    /**
     * What all editors of a registry share.
     *
     * @param maxBytes the estimated size of the state at which nothing more is added
     */
    record Parts(LogReader reader, LogWriter writer, SchemaParser parser, Duration timeout, long maxBytes) {
    }

    /** A plan's result, with the values for the audit log. */
    private record Outcome<T>(T result, Object before, Object after) {
    }

    private record Registered(SchemaVersion version, List<String> warnings) {
    }

    RegistryEditor(Parts parts, Rights rights) {
        this.parts = parts;
        this.rights = rights;
    }

    /** Returns the subject's version that is this schema, which is added if there is none. */
    public SchemaVersion register(String subject, Schema schema, boolean normalize) {
        return register(subject, schema, new Sender(normalize, null), null, null, null, false);
    }

    /**
     * @param id      the id to import the schema with; null outside {@link Mode#IMPORT}
     * @param guid    the GUID to import the schema with; null to compute it
     * @param version the number that the version must get; null for the next one
     * @param propagatesTags whether the schema inherits the inline tags of the latest version, unless it is imported
     */
    public SchemaVersion register(String subject, Schema schema, Sender sender, Integer id, UUID guid, Integer version, boolean propagatesTags) {
        Registration.Request request = new Registration.Request(subject, schema, sender, id, guid, version, propagatesTags);
        Registered result = audited("RegisterSchema", subject, () -> {
            rights.requireToLookUp(subject);
            // Every producer registers its schemas when it starts, so this case does not wait for writers.
            Optional<SchemaVersion> known = new Registration(parts.reader().catchUp(parts.timeout()), parts.parser(), rights, request).existing();
            return known.map(found -> new Written<>(registered(subject, found, List.of()), false)).orElseGet(() -> {
                rights.require(Right.REGISTER, subject);
                return parts.writer().write(change -> register(change, request));
            });
        });
        if (!result.warnings().isEmpty()) {
            LOG.log(Level.WARNING, "Version {0} of subject {1} was registered with warnings. Check its clients, or delete the version. {2}",
                    String.valueOf(result.version().version()), result.version().subject(),
                    result.warnings().stream().limit(MAX_LOGGED_WARNINGS).collect(Collectors.joining(" ")).replaceAll("\\p{Cntrl}", " "));
        }
        return result.version();
    }

    private Outcome<Registered> register(Change change, Registration.Request request) {
        Registration registration = new Registration(change.state(), parts.parser(), rights, request);
        String target = registration.subject();
        SchemaVersion version = registration.existing().orElseGet(() -> {
            if (!target.equals(request.subject())) {
                rights.require(Right.REGISTER, target);
            }
            requireWritable(change.state(), target);
            if (change.state().versions(target).isEmpty()) {
                SubjectNames.check(target);
            }
            requireRoom(change.state(), target);
            return registration.plan(change);
        });
        return registered(request.subject(), version, registration.warnings());
    }

    private static Outcome<Registered> registered(String requested, SchemaVersion version, List<String> warnings) {
        return new Outcome<>(new Registered(version, warnings), null,
                "version " + version.version() + (version.subject().equals(requested) ? "" : " of " + version.subject()) + ", id " + version.id());
    }

    /** @param number a version, or {@link RegistryView#LATEST} */
    public int deleteVersion(String subject, int number, boolean permanent) {
        AtomicInteger target = new AtomicInteger(number); // a retry must not delete the next-latest version too
        return write("DeleteSchemaVersion", Right.DELETE, subject, change -> {
            requireWritable(change.state(), subject);
            Deletion deletion = new Deletion(change, subject, permanent);
            int deleted = deletion.version(target.updateAndGet(deletion::number));
            return new Outcome<>(deleted, "version " + deleted, deleted(permanent));
        });
    }

    /** Returns the numbers of the deleted versions. */
    public List<Integer> deleteSubject(String subject, boolean permanent) {
        return write("DeleteSubject", Right.DELETE, subject, change -> {
            requireWritable(change.state(), subject);
            List<Integer> versions = new Deletion(change, subject, permanent).subject();
            return new Outcome<>(versions, "versions " + versions, deleted(permanent));
        });
    }

    private static String deleted(boolean permanent) {
        return permanent ? "permanently deleted" : "soft-deleted";
    }

    /**
     * Sets or removes the given members. A caller that may only register can confirm the config in effect, which then stores nothing: KafkaJS
     * sets the level after its first registration.
     */
    public void updateConfig(String subject, Config changes) {
        boolean confirmsOnly = subject != null && !rights.allows(Right.CONFIGURE, subject) && rights.allows(Right.REGISTER, subject);
        if (confirmsOnly) {
            Config effective = parts.reader().catchUp(parts.timeout()).settings().config(subject);
            if (withoutIdleChecks(changes, effective).orElse(effective).equals(effective)) {
                return;
            }
        }
        write("AlterSchemaConfig", Right.CONFIGURE, subject, change -> {
            RegistryState state = change.state();
            requireWritable(state, subject);
            StoredConfig before = state.settings().stored(subject).orElse(null);
            if (before == null || !changes.defaults().isEmpty() || !changes.overrides().isEmpty()) {
                requireRoom(state, subject);
            }
            if (changes.alias() != null) {
                checkAlias(state, subject, changes.alias());
            }
            if (changes.orElse(state.settings().config(subject)).validatesRules()) {
                changes.defaults().validateRules();
                changes.overrides().validateRules();
            }
            StoredConfig after = (before == null ? StoredConfig.EMPTY : before)
                    .updatedBy(change.isUpgradeFinished() ? changes : withoutIdleChecks(changes, state.settings().config(subject)));
            change.setConfig(subject, after);
            return new Outcome<>(null, before, after);
        });
    }

    /** Some clients always send validateFields=false. Where that cannot be stored, it is still accepted if it is the value in effect. */
    private static Config withoutIdleChecks(Config changes, Config effective) {
        return changes.validatesFields() || effective.validatesFields() ? changes : changes.filter(name -> !name.equals("validateFields"));
    }

    private void checkAlias(RegistryState state, String subject, String alias) {
        if (SubjectNames.isContext(subject)) {
            throw RegistryError.NOT_PERMITTED.exception("Only a subject can be an alias, not a context");
        }
        String target = SubjectNames.qualify(SubjectNames.contextOf(subject), alias);
        SubjectNames.check(target);
        rights.require(Right.READ, target);
        if (target.equals(subject) || !state.settings().target(target).equals(target)) {
            throw RegistryError.NOT_PERMITTED.exception("The target of an alias must be another subject that is not an alias itself");
        }
        if (state.versions(subject).values().stream().anyMatch(version -> !state.referrers(version).isEmpty())) {
            throw RegistryError.REFERENCE_EXISTS.exception("Subject '" + subject + "' cannot become an alias, because other schemas refer to it");
        }
    }

    /**
     * Confirms or discards the {@link StoredConfig#unconfirmed} members of configs, in any mode.
     *
     * @param only a subject or a context, which is empty for the default context; null for all
     */
    public void reviewConfigs(String only, boolean confirm) {
        write(confirm ? "ConfirmSchemaConfigs" : "DiscardSchemaConfigs", Right.TAKE_OVER, null, change -> {
            Settings settings = change.state().settings();
            Map<String, Object> reviewed = new TreeMap<>();
            for (String scope : settings.unconfirmedScopes().stream().filter(each -> only == null || only.equals(each)).toList()) {
                StoredConfig stored = settings.stored(scope).orElse(StoredConfig.EMPTY);
                change.setConfig(scope.isEmpty() ? null : scope, confirm ? stored.confirmed() : new StoredConfig(stored.active(), Config.EMPTY));
                reviewed.put(scope.isEmpty() ? SubjectNames.DEFAULT_QUALIFIER : scope, stored.unconfirmed().names());
            }
            settings.unconfirmedMode().filter(mode -> only == null || only.equals(SubjectNames.GLOBAL_CONTEXT)).ifPresent(mode -> {
                change.setMode(SubjectNames.GLOBAL_CONTEXT, confirm ? mode : null);
                reviewed.put("mode of " + SubjectNames.GLOBAL_CONTEXT, mode);
            });
            return new Outcome<>(null, reviewed, confirm ? "confirmed" : "discarded");
        });
    }

    /** Returns the config that was in effect. */
    public Config deleteConfig(String subject) {
        return write("AlterSchemaConfig", Right.CONFIGURE, subject, change -> {
            RegistryState state = change.state();
            if (subject != null && state.settings().stored(subject).isEmpty()) {
                throw RegistryError.SUBJECT_NOT_FOUND.exception("Subject '" + subject + "' has no config of its own");
            }
            requireWritable(state, subject);
            change.clearConfig(subject);
            return new Outcome<>(state.settings().config(subject), state.settings().stored(subject).orElse(null), null);
        });
    }

    /** @param force allows {@link Mode#IMPORT} although there are schemas */
    public void setMode(String subject, Mode mode, boolean force) {
        write("AlterSchemaMode", Right.CONFIGURE, subject, change -> {
            RegistryState state = change.state();
            if (mode == Mode.IMPORT) {
                rights.require(Right.CONFIGURE, null); // all subjects share the ids and GUIDs
                boolean hasSchemas = state.subjectsIn(subject).anyMatch(each -> state.latest(each, false).isPresent());
                if (hasSchemas && !force && state.settings().mode(subject) != Mode.IMPORT) {
                    throw RegistryError.NOT_PERMITTED.exception("Cannot import since there are existing schemas. Set force=true to import anyway");
                }
            }
            if (subject != null && state.settings().ownMode(subject).isEmpty()) {
                requireRoom(state, subject);
            }
            change.setMode(subject, mode);
            return new Outcome<>(null, state.settings().ownMode(subject).orElse(null), mode);
        });
    }

    /**
     * @param recursive for a context, whether the modes of its subjects are removed too
     * @return the mode that was removed
     */
    public Mode deleteMode(String subject, boolean recursive) {
        return write("AlterSchemaMode", Right.CONFIGURE, subject, change -> {
            Optional<Mode> own = change.state().settings().ownMode(subject);
            if (recursive && SubjectNames.isContext(subject)) {
                for (String each : change.state().settings().subjectsWithMode(SubjectNames.contextOf(subject))) {
                    rights.require(Right.CONFIGURE, each);
                    change.setMode(each, null);
                }
            } else if (subject != null && own.isEmpty()) {
                throw RegistryError.SUBJECT_NOT_FOUND.exception("Subject '" + subject + "' has no mode of its own");
            }
            change.setMode(subject, null);
            return new Outcome<>(own.orElse(Mode.READWRITE), own.orElse(null), null);
        });
    }

    /** Makes a topic that another registry has written writable for this one, and closes it to clients. */
    public void takeOver() {
        audited("TakeOverSchemas", null, () -> {
            rights.require(Right.TAKE_OVER, null);
            parts.writer().takeOver(rights.caller());
            return new Written<>(new Outcome<>(null, null, null), true);
        });
    }

    private static void requireWritable(RegistryState state, String subject) {
        if (state.settings().mode(subject).isReadOnly()) {
            throw RegistryError.NOT_PERMITTED.exception((subject == null ? "The registry" : "Subject '" + subject + "'") + " is in read-only mode");
        }
    }

    /** Checks what is about to be added. The name of a subject that another registry has accepted is not checked again. */
    private void requireRoom(RegistryState state, String subject) {
        if (subject != null && state.versions(subject).isEmpty()) {
            SubjectNames.checkScope(subject);
        }
        if (state.estimatedBytes() > parts.maxBytes()) {
            throw RegistryError.NOT_PERMITTED.exception("The registry is full: its schemas take " + (state.estimatedBytes() >> 20)
                    + " MB of memory. Delete subjects permanently, or increase the server's heap");
        }
    }

    private <T> T write(String operation, Right right, String subject, Function<Change, Outcome<T>> plan) {
        return audited(operation, subject, () -> {
            rights.require(right, subject);
            return parts.writer().write(plan);
        });
    }

    private <T> T audited(String operation, String subject, Supplier<Written<Outcome<T>>> work) {
        String name = subject == null ? "schema registry" : subject;
        Written<Outcome<T>> written;
        try {
            written = work.get();
        } catch (RegistryException e) {
            rights.storage().audit(rights.caller(), operation, name, null, null, e.error().name());
            throw e;
        }
        Outcome<T> outcome = written.result();
        if (written.changed()) {
            rights.storage().audit(rights.caller(), operation, name, text(outcome.before()), text(outcome.after()), "done");
        }
        return outcome.result();
    }

    private static String text(Object value) {
        return value == null ? null : value.toString();
    }
}
