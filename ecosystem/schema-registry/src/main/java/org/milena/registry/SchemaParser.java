package org.milena.registry;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.records.schema.Dependency;
import org.milena.records.schema.InvalidSchemaException;
import org.milena.records.schema.ParsedSchema;
import org.milena.records.schema.SchemaLimits;
import org.milena.records.schema.Schemas;
import org.milena.registry.model.Reference;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.store.RegistryState;

/**
 * Parses schemas with their references, and decides which are the same. Stored schemas are parsed only when they are needed. Thread-safe. The caches
 * are dropped after a permanent deletion, since a reference may then name another schema.
 */
final class SchemaParser {

    /** Characters of the cached schemas and their dependencies. A parsed schema takes up to 50 times as many bytes. */
    private static final int CACHED_LENGTH = 1_500_000;
    private static final int MIN_WEIGHT = 200;

    private volatile Caches caches = new Caches(-1);

    private record Cached(ParsedSchema schema, int length) {
    }

    /** Equal for schemas that differ only in formatting, and {@code normalized} also in meaningless order. */
    private record Fingerprints(HashCode canonical, HashCode normalized) {

        static final Fingerprints UNPARSEABLE = new Fingerprints(null, null);
    }

    private record Caches(long deletions, Cache<Schema, Cached> parsed, Map<Schema, Fingerprints> fingerprints) {

        Caches(long deletions) {
            this(deletions, CacheBuilder.newBuilder().concurrencyLevel(1).maximumWeight(CACHED_LENGTH)
                    .<Schema, Cached>weigher((schema, cached) -> Math.min(CACHED_LENGTH, Math.max(MIN_WEIGHT, cached.length()))).build(),
                    new ConcurrentHashMap<>());
        }
    }

    private Caches caches(RegistryState state) {
        Caches current = caches;
        if (current.deletions() != state.deletions()) {
            current = new Caches(state.deletions());
            caches = current;
        }
        return current;
    }

    /** Parses a schema as leniently as any registry has accepted it. */
    ParsedSchema parse(RegistryState state, Schema schema) {
        Cache<Schema, Cached> cache = caches(state).parsed();
        Cached cached = cache.getIfPresent(schema);
        if (cached == null) {
            List<Dependency> dependencies = dependencies(state, schema);
            cached = new Cached(parse(schema, dependencies, false),
                    schema.text().length() + dependencies.stream().mapToInt(each -> each.text().length()).sum());
            cache.put(schema, cached);
        }
        return cached.schema();
    }

    /** Parses a schema that is about to be registered. */
    ParsedSchema parseStrictly(RegistryState state, Schema schema) {
        return parse(schema, dependencies(state, schema), true);
    }

    private static ParsedSchema parse(Schema schema, List<Dependency> dependencies, boolean strict) {
        try {
            return strict ? Schemas.parse(schema.type(), schema.text(), dependencies)
                    : Schemas.parseStored(schema.type(), schema.text(), dependencies);
        } catch (InvalidSchemaException e) {
            throw invalid(e.getMessage());
        }
    }

    /** The form in which a schema is stored. */
    static Schema toStore(Schema schema, ParsedSchema parsed, boolean normalize) {
        return normalize ? new Schema(schema.type(), parsed.normalizedText(), sorted(schema.references()))
                : new Schema(schema.type(), parsed.canonicalText(), schema.references());
    }

    /** Finds the subject's latest version that is the same schema. A version that is not soft-deleted is preferred. */
    Optional<SchemaVersion> find(RegistryState state, String subject, Schema schema, boolean normalize, boolean deleted) {
        Optional<SchemaVersion> verbatim = state.idOf(schema).stream().flatMap(id -> state.versionsOf(id).stream())
                .filter(version -> version.subject().equals(subject) && !version.deleted()).max(Comparator.comparingInt(SchemaVersion::version));
        if (verbatim.isPresent()) {
            return verbatim;
        }
        HashCode wanted = fingerprint(schema, parse(state, schema), normalize);
        SchemaVersion softDeleted = null;
        for (SchemaVersion version : state.versions(subject).descendingMap().values()) {
            if ((deleted || !version.deleted()) && matches(state, version.schema(), schema, wanted, normalize)) {
                if (!version.deleted()) {
                    return Optional.of(version);
                }
                softDeleted = softDeleted == null ? version : softDeleted;
            }
        }
        return Optional.ofNullable(softDeleted);
    }

    boolean isSame(RegistryState state, Schema stored, Schema schema, boolean normalize) {
        return matches(state, stored, schema, fingerprint(schema, parse(state, schema), normalize), normalize);
    }

    private boolean matches(RegistryState state, Schema stored, Schema schema, HashCode wanted, boolean normalize) {
        if (stored.type() != schema.type() || stored.references().size() != schema.references().size()) {
            return false;
        }
        Map<Schema, Fingerprints> known = caches(state).fingerprints();
        Fingerprints fingerprints = known.get(stored);
        if (fingerprints == null) {
            try {
                ParsedSchema parsed = parse(state, stored);
                fingerprints = new Fingerprints(fingerprint(stored, parsed, false), fingerprint(stored, parsed, true));
            } catch (RegistryException e) {
                fingerprints = Fingerprints.UNPARSEABLE;
            }
            known.put(stored, fingerprints);
        }
        return wanted.equals(normalize ? fingerprints.normalized() : fingerprints.canonical());
    }

    private static HashCode fingerprint(Schema schema, ParsedSchema parsed, boolean normalize) {
        Schema stored = toStore(schema, parsed, normalize);
        return Hashing.sha256().newHasher().putInt(stored.text().length()).putUnencodedChars(stored.text())
                .putUnencodedChars(stored.references().toString()).hash();
    }

    private static List<Reference> sorted(List<Reference> references) {
        return references.stream().sorted(Comparator.comparing(Reference::name).thenComparing(Reference::subject)).toList();
    }

    /** Everything that the schema refers to, each after its own dependencies. Soft-deleted versions are included. */
    private static List<Dependency> dependencies(RegistryState state, Schema schema) {
        List<Dependency> dependencies = new ArrayList<>();
        collect(state, schema, new HashSet<>(), dependencies);
        return dependencies;
    }

    private static void collect(RegistryState state, Schema schema, Set<Reference> seen, List<Dependency> dependencies) {
        for (Reference reference : schema.references()) {
            if (!seen.add(reference)) {
                continue;
            }
            if (seen.size() > SchemaLimits.MAX_DEPENDENCIES) {
                throw invalid("The schema refers to more than " + SchemaLimits.MAX_DEPENDENCIES + " other schemas");
            }
            SchemaVersion target = state.versions(reference.subject()).get(reference.version());
            if (target == null) {
                throw missing(reference);
            }
            if (target.schema().type() != schema.type()) {
                throw invalid("The reference '" + reference.name() + "' is of type " + target.schema().type() + ", not " + schema.type());
            }
            collect(state, target.schema(), seen, dependencies);
            dependencies.add(new Dependency(reference.name(), target.schema().text()));
        }
    }

    static RegistryException missing(Reference reference) {
        return invalid("The reference '" + reference.name() + "' names version " + reference.version() + " of subject '" + reference.subject()
                + "', which does not exist");
    }

    static RegistryException invalid(String problem) {
        return RegistryError.INVALID_SCHEMA.exception("Invalid schema: " + problem);
    }
}
