package org.milena.web.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import org.milena.broker.api.operation.NameOwner;

/** Gives pages the {@link NameOwner} of a name, and the warning about what a change would damage. A warning is "" if there is none. */
@Named
@ApplicationScoped
public class InternalNames {

    private static final String TEXTS = "Internal";
    private static final String QUERY_PREFIX = "_milena-sql-job-";
    private static final String SINK_PREFIX = "connect-";

    public NameOwner ofTopic(String topic) {
        return NameOwner.ofTopic(topic);
    }

    public NameOwner ofGroup(String group) {
        return NameOwner.ofGroup(group);
    }

    public NameOwner ofTransaction(String transactionalId) {
        return NameOwner.ofTransaction(transactionalId);
    }

    /** For deleting the topic or its records, or altering its configs. */
    public String topicWarning(String topic) {
        return warning("topic.", ofTopic(topic));
    }

    /** For aborting the transaction. */
    public String transactionWarning(String transactionalId) {
        return warning("transaction.", ofTransaction(transactionalId));
    }

    /** For resetting or deleting the group's offsets, or removing a member. */
    public static String groupWarning(String group) {
        NameOwner owner = NameOwner.ofGroup(group);
        if (group.startsWith(QUERY_PREFIX)) {
            return Texts.of(TEXTS, group.endsWith("-checkpoint") ? "group.query.checkpoint" : "group.query.input");
        }
        if (!owner.isInternal() && group.startsWith(SINK_PREFIX)) {
            return Texts.of(TEXTS, "group.sink.name", group.substring(SINK_PREFIX.length()));
        }
        return warning("group.", owner);
    }

    private static String warning(String prefix, NameOwner owner) {
        return owner.isInternal() ? Texts.of(TEXTS, prefix + owner) : "";
    }
}
