package org.milena.registry;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.RegistryState;
import org.milena.schema.wire.SchemaId;

/** Decides which versions the id or GUID in a record stands for. Readers and the broker's validation use the same rules. */
final class IdLookup {

    private IdLookup() {
    }

    /**
     * Prefers the subject's own versions, then for an unqualified subject those of the same name in other contexts, then any in its context.
     * A topic's id is ambiguous if its producers may use the id in the default context and in another. An alias decides that.
     * With {@code refuseAmbiguous}, they may use any context.
     *
     * @param requested a subject or a context as a client names it; may be null
     * @return soft-deleted versions too, the best match first. They may be {@link #isAmbiguous ambiguous}
     */
    static List<SchemaVersion> candidates(RegistryState state, SchemaId id, String requested) {
        String name = requested == null ? "" : requested;
        String subject = SubjectNames.qualify(SubjectNames.DEFAULT_CONTEXT, name);
        String target = state.settings().target(subject);
        List<SchemaVersion> all = state.versionsOf(id);
        List<SchemaVersion> named = Stream.<Predicate<String>>of(target::equals, subject::equals, each -> SubjectNames.unqualified(each).equals(name))
                .map(matches -> all.stream().filter(version -> matches.test(version.subject())).toList())
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
        boolean inOwnSubject = named.stream().map(SchemaVersion::subject).anyMatch(each -> each.equals(target) || each.equals(subject));
        Optional<TopicSubject> guessedFor = id.guid() != null || inOwnSubject ? Optional.empty() : TopicSubject.of(name);
        List<SchemaVersion> rivals = guessedFor.map(topic -> rivals(state, topic, target, all, named)).orElse(List.of());
        if (target.equals(subject)) {
            List<SchemaVersion> preferred = inOrder(id, all, named, target).toList();
            boolean anyContext = guessedFor.isPresent() && !preferred.isEmpty() && state.settings().config(subject).refusesAmbiguous();
            return Stream.of(preferred, rivals, anyContext ? all : List.<SchemaVersion>of()).flatMap(List::stream).distinct().toList();
        }
        List<SchemaVersion> chosen = rivals.stream().filter(version -> isInContextOf(target, version)).toList();
        return inOrder(id, all, chosen.isEmpty() ? named : chosen, target).distinct().toList();
    }

    /**
     * Returns the versions in further contexts that the topic's producers may have written under record-name subjects.
     *
     * @param all   the versions of all contexts that have the id
     * @param named those of them that have the topic's subject
     */
    private static List<SchemaVersion> rivals(RegistryState state, TopicSubject topic, String target, List<SchemaVersion> all,
                                              List<SchemaVersion> named) {
        if (named.stream().anyMatch(version -> isInContextOf(target, version))) {
            return List.of();
        }
        List<SchemaVersion> own = all.stream().filter(version -> isInContextOf(target, version)).toList();
        if (!named.isEmpty()) {
            return own.stream().filter(version -> topic.mayUse(state, version)).toList();
        }
        if (own.isEmpty() || own.size() == all.size() || own.stream().anyMatch(topic::hasAsRecordType)) {
            return List.of();
        }
        return all.stream().filter(topic::hasAsRecordType).toList();
    }

    private static boolean isInContextOf(String subject, SchemaVersion version) {
        return version.schema().context().equals(SubjectNames.contextOf(subject));
    }

    /** The named versions, followed by the others of their contexts. It may repeat a version. */
    private static Stream<SchemaVersion> inOrder(SchemaId id, List<SchemaVersion> all, List<SchemaVersion> named, String target) {
        Set<String> contexts = named.isEmpty() ? Set.of(SubjectNames.contextOf(target))
                : named.stream().map(version -> version.schema().context()).collect(Collectors.toSet());
        Stream<SchemaVersion> others = all.stream().filter(version -> id.guid() != null || contexts.contains(version.schema().context()))
                .sorted(Comparator.comparing(version -> !contexts.contains(version.schema().context())));
        Comparator<SchemaVersion> newest = Comparator.comparing(SchemaVersion::deleted).thenComparing(version -> -version.version());
        return Stream.concat(named.stream().sorted(newest), others);
    }

    /** Whether several contexts have the id for different schemas. */
    static boolean isAmbiguous(List<SchemaVersion> candidates) {
        return conflicting(candidates).isPresent();
    }

    private static Optional<SchemaVersion> conflicting(List<SchemaVersion> candidates) {
        return candidates.stream().filter(other -> !other.schema().context().equals(candidates.get(0).schema().context())
                && !other.guid().equals(candidates.get(0).guid())).findFirst();
    }

    /**
     * Returns what follows the id in a message, if the candidates are ambiguous.
     *
     * @param readable whether a version's subject may be named
     */
    static Optional<String> ambiguity(List<SchemaVersion> candidates, String requested, Predicate<SchemaVersion> readable) {
        Function<SchemaVersion, String> name = version -> readable.test(version) ? "subject '" + version.subject() + "'"
                : "a subject that you may not read";
        return conflicting(candidates).map(other -> "stands for one schema in " + name.apply(candidates.get(0)) + " and for another in "
                + name.apply(other) + ". Make '" + requested + "' an alias of the one that the producers use, or name its context in the "
                + "registry's URL");
    }

    /** Runs for produced records. A subject of the same name in another context does not count, because other users may write to it. */
    static boolean isRegistered(RegistryState state, SchemaId id, String subject) {
        String target = state.settings().target(SubjectNames.qualify(SubjectNames.DEFAULT_CONTEXT, subject));
        for (SchemaVersion version : state.versionsOf(id)) {
            if (version.subject().equals(target)) {
                return true;
            }
        }
        return false;
    }
}
