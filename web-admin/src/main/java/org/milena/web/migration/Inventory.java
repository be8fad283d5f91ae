package org.milena.web.migration;

import jakarta.json.JsonObject;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import org.milena.web.connect.Fields;

/**
 * What a source cluster has that can be migrated.
 *
 * @param subjects     in the source's registry; negative if no registry was given
 * @param schemasTopic whether the source has the topic {@code _schemas}
 */
public record Inventory(String clusterId, List<Topic> topics, List<Group> groups, long subjects, boolean schemasTopic, List<String> warnings)
        implements Serializable {

    /**
     * A topic of the source.
     *
     * @param problem why it cannot be migrated; empty if it can
     */
    public record Topic(String name, long partitions, long records, boolean compacted, String problem) implements Serializable {
    }

    /** A consumer group of the source, with the topics for which it has committed offsets. */
    public record Group(String name, String state, List<String> topics) implements Serializable {

        public String topicNames() {
            return String.join(", ", topics);
        }
    }

    static Inventory of(JsonObject json) {
        List<Topic> topics = Fields.objects(json, "topics").stream().map(each -> new Topic(Fields.text(each, "name"),
                Fields.count(each, "partitions"), Fields.count(each, "records"), each.getBoolean("compacted", false), Fields.text(each, "problem")))
                .sorted(Comparator.comparing(Topic::name)).toList();
        List<Group> groups = Fields.objects(json, "groups").stream()
                .map(each -> new Group(Fields.text(each, "name"), Fields.text(each, "state"), Fields.strings(each, "topics")))
                .sorted(Comparator.comparing(Group::name)).toList();
        return new Inventory(Fields.text(json, "clusterId"), topics, groups, Fields.count(json, "subjects"), json.getBoolean("schemasTopic", false),
                Fields.strings(json, "warnings"));
    }

    public boolean hasSchemas() {
        return subjects >= 0 || schemasTopic;
    }
}
