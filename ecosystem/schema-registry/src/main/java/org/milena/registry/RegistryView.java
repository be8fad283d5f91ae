package org.milena.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.model.Compatibility;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.Reference;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.StoredConfig;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.RegistryState;
import org.milena.schema.SchemaLimits;
import org.milena.schema.format.ProtobufIdentity.Sender;
import org.milena.schema.wire.SchemaId;

/**
 * What one caller may read, answered from memory. It is meant for one request. A parameter {@code deleted} includes soft-deleted versions. Methods
 * fail with a {@link RegistryException}. Those that return versions follow an alias, and need the right on both the alias and its target.
 */
public final class RegistryView {

    /** The version number that stands for a subject's latest version. */
    public static final int LATEST = -1;

    private final RegistryState state;
    private final SchemaParser parser;
    private final Rights rights;
    private final boolean followsAliases;

    RegistryView(RegistryState state, SchemaParser parser, Rights rights, boolean followsAliases) {
        this.state = state;
        this.parser = parser;
        this.rights = rights;
        this.followsAliases = followsAliases;
    }

    /** A view of each subject's own versions, even if an alias hides them. */
    public RegistryView withoutAliases() {
        return new RegistryView(state, parser, rights, false);
    }

    /** The target of an alias, or else the subject itself. */
    public String target(String subject) {
        String target = followsAliases ? state.settings().target(subject) : subject;
        if (!target.equals(subject)) {
            rights.require(Right.READ, subject);
        }
        return target;
    }

    private String readableTarget(String subject) {
        String target = target(subject);
        rights.require(Right.READ, target);
        return target;
    }

    /** @param subject null for the whole registry */
    public boolean may(Right right, String subject) {
        return rights.allows(right, subject);
    }

    /** The readable subjects of all contexts, in order. */
    public List<String> subjects(boolean deleted) {
        return subjects(SubjectNames.ALL_CONTEXTS, deleted);
    }

    /** @param prefix selects one context, unless it starts with {@link SubjectNames#ALL_CONTEXTS} */
    public List<String> subjects(String prefix, boolean deleted) {
        return state.subjects().stream()
                .filter(subject -> SubjectNames.matches(subject, prefix) && state.latest(subject, deleted).isPresent() && may(Right.READ, subject))
                .toList();
    }

    /** The names of the default context and of those with a readable subject. */
    public List<String> contexts() {
        Stream<String> others = state.subjects().stream().filter(subject -> SubjectNames.isQualified(subject) && may(Right.READ, subject));
        return Stream.concat(Stream.of(""), others).map(SubjectNames::contextOf).distinct().map(SubjectNames::displayName).toList();
    }

    /** The readable aliases with this prefix, by their targets. */
    public Map<String, List<String>> aliases(String prefix) {
        return state.settings().aliases().filter(alias -> SubjectNames.matches(alias, prefix) && may(Right.READ, alias))
                .collect(Collectors.groupingBy(state.settings()::target));
    }

    /** A subject's versions in ascending order; never empty. */
    public List<SchemaVersion> versions(String name, boolean deleted) {
        String subject = readableTarget(name);
        List<SchemaVersion> versions = state.versions(subject).values().stream().filter(version -> deleted || !version.deleted()).toList();
        if (versions.isEmpty()) {
            throw subjectNotFound(subject);
        }
        return versions;
    }

    /** @param number a version, or {@link #LATEST} */
    public SchemaVersion version(String name, int number, boolean deleted) {
        String subject = target(name);
        Optional<SchemaVersion> found = find(subject, number, deleted);
        if (found.isEmpty() || !rights.mayRead(state, found.get())) {
            rights.require(Right.READ, subject);
        }
        return found.orElseThrow(() -> state.latest(subject, deleted).isEmpty() ? subjectNotFound(subject) : versionNotFound(number));
    }

    private Optional<SchemaVersion> find(String subject, int number, boolean deleted) {
        return number == LATEST ? state.latest(subject, deleted)
                : Optional.ofNullable(state.versions(subject).get(number)).filter(version -> deleted || !version.deleted());
    }

    /** The latest version whose metadata has all of these properties. */
    public SchemaVersion latestWith(String subject, Map<String, String> properties, boolean deleted) {
        if (properties.isEmpty()) {
            throw RegistryError.NOT_PERMITTED.exception("A look-up by metadata needs at least one key and its value");
        }
        return versions(subject, deleted).stream().filter(version -> properties.entrySet().stream()
                        .allMatch(wanted -> wanted.getValue().equals(version.schema().contract().property(wanted.getKey()))))
                .max(Comparator.comparingInt(SchemaVersion::version))
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("No version of subject '" + subject + "' has this metadata"));
    }

    /** The schema of an id in the default context. */
    public Schema schema(int id) {
        return byId(SchemaId.of(id), null).schema();
    }

    /**
     * Needs the right to read one of the versions that have this id or GUID.
     *
     * @param subject selects the context; may be null
     */
    public SchemaVersion byId(SchemaId id, String subject) {
        List<SchemaVersion> versions = IdLookup.candidates(state, id, subject);
        if (versions.isEmpty()) {
            throw RegistryError.SCHEMA_NOT_FOUND.exception("Schema " + id + " not found");
        }
        Optional<SchemaVersion> readable = versions.stream().filter(version -> rights.mayRead(state, version)).findFirst();
        if (readable.isEmpty()) {
            try {
                rights.require(Right.READ, versions.get(0).subject());
            } catch (RegistryException e) { // its message names the subject
                throw RegistryError.FORBIDDEN.exception("Access to schema " + id + " is denied: it belongs to no subject that you may read");
            }
        }
        IdLookup.ambiguity(versions, subject, version -> rights.mayRead(state, version)).ifPresent(problem -> {
            throw RegistryError.INVALID_SUBJECT.exception("Schema id " + id + " " + problem);
        });
        return readable.orElse(versions.get(0));
    }

    /** The readable versions that have this id, in the context that the subject selects. */
    public List<SchemaVersion> versionsOf(SchemaId id, String subject, boolean deleted) {
        SchemaVersion found = byId(id, subject);
        return readable(state.versionsOf(found.schema().context(), found.id()), deleted);
    }

    /** The readable versions that have this id or GUID in any context, including the soft-deleted ones. */
    public List<SchemaVersion> versionsInAllContexts(SchemaId id) {
        return readable(state.versionsOf(id), true);
    }

    /** The readable versions that refer to this one directly. */
    public List<SchemaVersion> referencedBy(String subject, int number) {
        return readable(state.referrers(version(subject, number, number != LATEST)), false);
    }

    private List<SchemaVersion> readable(List<SchemaVersion> versions, boolean deleted) {
        return versions.stream().filter(version -> (deleted || !version.deleted()) && may(Right.READ, version.subject())).toList();
    }

    /** Finds the version that is this schema, however it is formatted. */
    public SchemaVersion lookUp(String name, Schema schema, boolean normalize, boolean deleted) {
        return lookUp(name, schema, new Sender(normalize, null), deleted);
    }

    public SchemaVersion lookUp(String name, Schema schema, Sender sender, boolean deleted) {
        String subject = readableTarget(name);
        if (state.latest(subject, deleted).isEmpty()) {
            throw subjectNotFound(subject);
        }
        return new Candidate(state, parser, subject, parser.spellings(state, resolve(subject, schema), sender, true))
                .lookUp(sender.normalize() || state.settings().config(subject).normalizes(), deleted)
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("Schema not found in subject '" + subject + "'"));
    }

    /** Checks whether the schema can be the subject's next version. */
    public Compatibility check(String subject, Schema schema) {
        return candidate(readableTarget(subject), schema).check((parsed, result) -> result);
    }

    /** Checks the schema against one version only. Any valid schema is compatible with the latest version of a subject that has none. */
    public Compatibility check(String name, int number, Schema schema) {
        String subject = readableTarget(name);
        List<SchemaVersion> earlier = number == LATEST ? state.latest(subject, false).stream().toList() : List.of(version(name, number, false));
        return candidate(subject, schema).check(earlier, (parsed, result) -> result);
    }

    private Candidate candidate(String subject, Schema schema) {
        return new Candidate(state, parser, subject, List.of(resolve(subject, schema)));
    }

    /** @param scope a subject, a context, or null for the default context, here and in the following methods */
    public Optional<Config> ownConfig(String scope) {
        rights.require(Right.READ, scope);
        return state.settings().stored(scope).map(StoredConfig::active);
    }

    /** The config in effect. */
    public Config config(String scope) {
        rights.require(Right.READ, scope);
        return state.settings().config(scope);
    }

    public Optional<Mode> ownMode(String scope) {
        rights.require(Right.READ, scope);
        return state.settings().ownMode(scope);
    }

    /** The mode in effect. */
    public Mode mode(String scope) {
        rights.require(Right.READ, scope);
        return state.settings().mode(scope);
    }

    /** The members that await an administrator's confirmation, by readable subject or context. */
    public Map<String, ObjectNode> unconfirmedConfigs() {
        Map<String, ObjectNode> configs = new TreeMap<>();
        for (String scope : state.settings().unconfirmedScopes()) {
            state.settings().stored(scope).filter(stored -> may(Right.READ, scope)).ifPresent(stored ->
                    configs.put(scope.isEmpty() ? SubjectNames.DEFAULT_QUALIFIER : scope, stored.unconfirmed().toJson(Config.LEVEL)));
        }
        state.settings().unconfirmedMode().ifPresent(mode ->
                configs.computeIfAbsent(SubjectNames.GLOBAL_CONTEXT, absent -> SchemaJson.object()).put("mode", mode.name()));
        return configs;
    }

    /** How many records of the topic could not be used. */
    public int ignoredRecords() {
        return state.ignoredRecords();
    }

    /** The highest id that was ever assigned in a context. */
    public int highestId(String context) {
        return state.highestId(context);
    }

    /** Checks that the caller may read the references of a schema that it has sent, and resolves aliases and {@link #LATEST} in them. */
    Schema resolve(String subject, Schema schema) {
        if (schema.references().size() > SchemaLimits.MAX_DEPENDENCIES) {
            throw SchemaParser.invalid("The schema has more than " + SchemaLimits.MAX_DEPENDENCIES + " references");
        }
        List<Reference> resolved = new ArrayList<>();
        String context = SubjectNames.contextOf(subject);
        for (Reference reference : schema.references()) {
            String named = SubjectNames.qualify(context, reference.subject());
            String target = target(named);
            Optional<SchemaVersion> found = find(target, reference.version(), reference.version() != LATEST);
            if (found.isEmpty() || !rights.mayRead(state, found.get())) {
                rights.require(Right.READ, target);
            }
            resolved.add(new Reference(reference.name(), target.equals(named) ? reference.subject() : SubjectNames.seenFrom(context, target),
                    found.orElseThrow(() -> SchemaParser.missing(reference)).version()));
        }
        return schema.withReferences(resolved).inContextOf(subject);
    }

    static RegistryException subjectNotFound(String subject) {
        return RegistryError.SUBJECT_NOT_FOUND.exception("Subject '" + subject + "' not found.");
    }

    static RegistryException versionNotFound(int number) {
        return RegistryError.VERSION_NOT_FOUND.exception("Version " + number + " not found.");
    }
}
