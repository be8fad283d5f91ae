package org.milena.registry;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.RegistryState;

/**
 * The subject with which readers look up the ids of a topic's keys or values. The topic's producers may use other subjects, which are named after
 * record types, and the registry does not know their strategy. So this judges by the names, without parsing a schema.
 */
record TopicSubject(String topic) {

    private static final Pattern NAME = Pattern.compile("(.+)-(key|value)");
    private static final Pattern DECLARATION = Pattern.compile("\"(?:name|title)\"\\s*+:\\s*+\"([^\"]++)\"|\\bmessage\\s++(\\w++)");

    /** Returns nothing for a name with a context, which leaves no choice between contexts. */
    static Optional<TopicSubject> of(String requested) {
        Matcher matcher = NAME.matcher(requested);
        return matcher.matches() && !SubjectNames.isQualified(requested) ? Optional.of(new TopicSubject(matcher.group(1))) : Optional.empty();
    }

    /** Whether the topic's producers may write this version, because its subject is named after its type or after the topic. */
    boolean mayUse(RegistryState state, SchemaVersion version) {
        String name = SubjectNames.unqualified(version.subject());
        if (NAME.matcher(name).matches()) {
            return false;
        }
        boolean namedAfterTopic = name.startsWith(topic) && state.referrers(version).isEmpty();
        return namedAfterTopic || declaresAny(version, name);
    }

    /** Whether the version has the subject that TopicRecordNameStrategy gives it in this topic. */
    boolean hasAsRecordType(SchemaVersion version) {
        String name = SubjectNames.unqualified(version.subject());
        boolean followsTopic = name.startsWith(topic + "-") && name.lastIndexOf('-') == topic.length();
        return followsTopic && !NAME.matcher(name).matches() && declaresAny(version, name.substring(topic.length() + 1));
    }

    /** Whether a part of the name is an Avro name, a JSON Schema's title or a Protobuf message in the schema. */
    private static boolean declaresAny(SchemaVersion version, String name) {
        List<String> parts = List.of(name.split("[.-]"));
        return DECLARATION.matcher(version.schema().text()).results()
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .anyMatch(type -> type.equals(name) || parts.contains(type.substring(type.lastIndexOf('.') + 1)));
    }
}
