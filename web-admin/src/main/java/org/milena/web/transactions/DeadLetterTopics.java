package org.milena.web.transactions;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/**
 * Lists dead-letter topics, largest first. A topic is listed if a share group is configured to use it, or if its name looks like that of a
 * dead-letter topic. The user can open any other topic by entering its name.
 */
@Named
@RequestScoped
public class DeadLetterTopics {

    /** Matches the default names that Milena's resource adapter and Spring Kafka use, and the usual names for Kafka Connect, which has no default. */
    private static final Pattern DEAD_LETTER_NAME = Pattern.compile("(?i)(^|[._-])(dlt|dlq|dead[._-]?letter(s|queue)?)([._-]|$)");

    @EJB
    private TopicOperations topics;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    private List<TopicOverview> found;

    public void load() {
        TopicQuery query = new TopicQuery(new ListQuery("", 0, ListQuery.MAX_SIZE), TopicQuery.Order.BYTES, /* descending */ true,
                /* internal */ false);
        Set<String> configured = Await.result(shares.deadLetterTopics(me.caller()));
        NameLimits limits = new NameLimits(topic -> configured.contains(topic) || isDeadLetterTopic(topic), group -> true).and(me.limits());
        found = Await.result(topics.overview(me.caller(), query, limits)).entries();
    }

    static boolean isDeadLetterTopic(String name) {
        return DEAD_LETTER_NAME.matcher(name).find();
    }

    public List<TopicOverview> getFound() {
        return found;
    }

    /**
     * Whether the topic may hold records that have not been replayed (produced to their original topic again). {@link ReplayMarks} stores the
     * progress of replays as the offsets of a consumer group. So records may be waiting if that group has a lag or does not exist.
     */
    public boolean isWaiting(TopicOverview topic) {
        return topic.totalBytes() != 0 && topic.readers().stream().filter(reader -> reader.group().equals(ReplayMarks.group(topic.name())))
                .mapToLong(Reader::lag).allMatch(lag -> lag > 0);
    }
}
