package org.milena.registry;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.Change;
import org.milena.registry.store.LogReader;
import org.milena.registry.store.LogWriter;
import org.milena.registry.store.LogWriter.Written;
import org.milena.registry.store.RegistryState;

/**
 * One caller's changes. Each method blocks until its change is committed, or fails with a {@link RegistryException}. Changes and refusals are
 * audited; a request that changes nothing is not. For configs and modes, a null subject stands for the whole registry.
 */
public final class RegistryEditor {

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

    RegistryEditor(Parts parts, Rights rights) {
        this.parts = parts;
        this.rights = rights;
    }

    /** Returns the subject's version that is this schema, which is added if there is none. */
    public SchemaVersion register(String subject, Schema schema, boolean normalize) {
        return register(subject, schema, normalize, null, null);
    }

    /**
     * @param id      the id to import the schema with; null outside {@link Mode#IMPORT}
     * @param version the number that the version must get; null for the next one
     */
    public SchemaVersion register(String subject, Schema schema, boolean normalize, Integer id, Integer version) {
        Registration.Request request = new Registration.Request(subject, schema, normalize, id, version);
        return audited("RegisterSchema", subject, () -> {
            if (!rights.allows(Right.READ, subject)) {
                rights.require(Right.REGISTER, subject);
            }
            // Every producer registers its schemas when it starts, so this case does not wait for writers.
            Optional<SchemaVersion> known = new Registration(parts.reader().catchUp(parts.timeout()), parts.parser(), rights, request).existing();
            return known.map(found -> new Written<>(registered(found), false)).orElseGet(() -> {
                rights.require(Right.REGISTER, subject);
                return parts.writer().write(change -> register(change, request));
            });
        });
    }

    private Outcome<SchemaVersion> register(Change change, Registration.Request request) {
        Registration registration = new Registration(change.state(), parts.parser(), rights, request);
        return registered(registration.existing().orElseGet(() -> {
            requireWritable(change.state(), request.subject());
            requireRoom(change.state(), request.subject());
            return registration.plan(change);
        }));
    }

    private static Outcome<SchemaVersion> registered(SchemaVersion version) {
        return new Outcome<>(version, null, "version " + version.version() + ", id " + version.id());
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
     * Sets the components that are not null. A caller that may only register can confirm the config in effect, which then stores nothing: KafkaJS
     * sets the level after its first registration.
     */
    public void updateConfig(String subject, Config changes) {
        boolean confirmsOnly = subject != null && !rights.allows(Right.CONFIGURE, subject) && rights.allows(Right.REGISTER, subject);
        if (confirmsOnly) {
            Config effective = parts.reader().catchUp(parts.timeout()).config(subject);
            if (changes.orElse(effective).equals(effective)) {
                return;
            }
        }
        write("AlterSchemaConfig", Right.CONFIGURE, subject, change -> {
            requireWritable(change.state(), subject);
            Config before = change.state().ownConfig(subject).orElse(null);
            if (before == null) {
                requireRoom(change.state(), subject);
            }
            change.setConfig(subject, changes.orElse(before));
            return new Outcome<>(null, before, changes.orElse(before));
        });
    }

    /** Returns the config that was in effect. */
    public Config deleteConfig(String subject) {
        return write("AlterSchemaConfig", Right.CONFIGURE, subject, change -> {
            RegistryState state = change.state();
            if (subject != null && state.ownConfig(subject).isEmpty()) {
                throw RegistryError.SUBJECT_NOT_FOUND.exception("Subject '" + subject + "' has no config of its own");
            }
            requireWritable(state, subject);
            change.setConfig(subject, null);
            return new Outcome<>(state.config(subject), state.ownConfig(subject).orElse(null), null);
        });
    }

    /** @param force allows {@link Mode#IMPORT} although there are schemas */
    public void setMode(String subject, Mode mode, boolean force) {
        write("AlterSchemaMode", Right.CONFIGURE, subject, change -> {
            RegistryState state = change.state();
            if (mode == Mode.IMPORT) {
                rights.require(Right.CONFIGURE, null); // all subjects share the ids
                boolean hasSchemas = subject == null ? state.subjects().stream().anyMatch(each -> state.latest(each, false).isPresent())
                        : state.latest(subject, false).isPresent();
                if (hasSchemas && !force && state.mode(subject) != Mode.IMPORT) {
                    throw RegistryError.NOT_PERMITTED.exception("Cannot import since there are existing schemas. Set force=true to import anyway");
                }
            }
            if (subject != null && state.ownMode(subject).isEmpty()) {
                requireRoom(state, subject);
            }
            change.setMode(subject, mode);
            return new Outcome<>(null, state.ownMode(subject).orElse(null), mode);
        });
    }

    /** Returns the mode that was removed. */
    public Mode deleteMode(String subject) {
        return write("AlterSchemaMode", Right.CONFIGURE, subject, change -> {
            Optional<Mode> own = change.state().ownMode(subject);
            if (subject != null && own.isEmpty()) {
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
        if (state.mode(subject).isReadOnly()) {
            throw RegistryError.NOT_PERMITTED.exception((subject == null ? "The registry" : "Subject '" + subject + "'") + " is in read-only mode");
        }
    }

    /** Checks what is about to be added. The name of a subject that another registry has accepted is not checked again. */
    private void requireRoom(RegistryState state, String subject) {
        if (subject != null && state.versions(subject).isEmpty()) {
            SubjectNames.check(subject);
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
