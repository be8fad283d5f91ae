package org.milena.web.groups;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** Creates a consumer group with committed offsets, or a share group with start offsets, before its first member joins. */
@Named
@RequestScoped
public class NewGroupForm {

    @EJB
    private GroupOperations groups;

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private Notices notices;

    private String name = "";
    private String topicNames = "";

    public void create() {
        String group = name.strip();
        if (group.isEmpty()) {
            throw new InputException(Texts.of("Groups", "name.missing"));
        }
        List<PartitionName> partitions = Arrays.stream(topicNames.split("[,;\\s]+")).filter(topic -> !topic.isEmpty())
                .map(jmsLabels::topicOf).distinct().flatMap(this::partitions).toList();
        if (partitions.isEmpty()) {
            throw new InputException(Texts.of("Groups", "topics.wrong"));
        }
        OffsetPlanner planner = new OffsetPlanner(groups, records, me.caller(), group);
        List<OffsetRow> planned = planner.plan(planner.rows(partitions), getTarget(), /* keepFields */ false);
        if (getKind().isShare()) {
            Await.result(shares.create(me.caller(), group, OffsetPlanner.offsets(planned)));
        } else {
            Await.result(groups.setOffsets(me.caller(), group, OffsetPlanner.offsets(planned), Members.NEW_GROUP));
        }
        List<String> adjusted = OffsetPlanner.adjusted(planned);
        notices.addAndRedirect(getKind().text(adjusted.isEmpty() ? "created" : "created.adjusted", group, PartitionNames.abbreviate(adjusted)),
                CurrentUrl.of(getKind().page(), "name", group));
    }

    private Stream<PartitionName> partitions(String topic) {
        return Await.result(topics.describe(me.caller(), topic)).partitions().stream().map(partition -> new PartitionName(topic, partition.index()));
    }

    /** Returns the reset strategies that need no committed offset. */
    public List<String> getStrategies() {
        return List.of("earliest", "latest", "time", "offset", "group");
    }

    public GroupKind getKind() {
        return GroupKind.of(Faces.getRequestParameter("type"));
    }

    /** Returns the position at which the group starts to consume, as the user entered it. */
    public Target getTarget() {
        return Target.of(Faces::getRequestParameter);
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    /** Returns the names of the topics that the group will read, as the user entered them. */
    public String getRead() {
        return topicNames;
    }

    public void setRead(String topicNames) {
        this.topicNames = topicNames;
    }
}
