package org.milena.web.groups;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Menu;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The form that resets a group's offsets to a {@link Target}, such as the earliest offset or a time. Each partition is an {@link OffsetRow}, with a
 * checkbox and an input field for the new offset. A preview writes the computed offsets into those fields. If the target has not changed since the
 * preview, the reset commits the offsets in the fields; otherwise it computes the offsets again.
 *
 * <p>A reset is rejected if no offset would change, or if a selected partition would be left out. A reset is also rejected if a new offset had to be
 * moved into the range of the log. The form then shows the adjusted offset, and the user can submit it again.
 */
@Named
@RequestScoped
public class OffsetForm {

    private static final String TEXTS = "Groups";
    /** The maximum number of partitions in the form. A group with more partitions must be reset topic by topic. */
    private static final int MAX_ROWS = 2_000;

    @EJB
    private GroupOperations groups;

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private Notices notices;

    @Inject
    private Menu menu;

    private String name;
    private String topic;
    private Target target;
    private String previewedSignature;
    private OffsetPlanner planner;
    private GroupDescription group;
    private Map<String, OffsetRow> rows;
    private int total;

    /** Faces evaluates the page's lists before it sets view parameters, so the parameters are read directly from the request. */
    @PostConstruct
    void readRequest() {
        name = parameter("name");
        topic = jmsLabels.topicOf(parameter("topic").strip());
        target = Target.of(Faces::getRequestParameter);
        previewedSignature = parameter("previewed");
        planner = new OffsetPlanner(groups, records, me.caller(), name);
    }

    private static String parameter(String name) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(name), "");
    }

    /** Loads the partitions. If the URL already selects partitions (parameter {@code choose}) and a target, the reset is previewed. */
    public void load() {
        rows();
        // "choose" is a comma-separated list of partition names. It is converted to lines of "name=", that is, partitions with empty fields.
        Map<String, String> urlSelection = OffsetRow.parseSelection(parameter("choose").replace(",", "=\n") + "=");
        if (!urlSelection.isEmpty()) {
            plan(urlSelection, false);
        }
    }

    private Map<String, OffsetRow> rows() {
        if (rows == null) {
            group = Await.result(groups.describe(me.caller(), name));
            menu.showAs(GroupKind.of(group.type()).page());
            List<PartitionName> partitions = partitions();
            total = partitions.size();
            List<OffsetRow> found = planner.rows(partitions.subList(0, Math.min(total, MAX_ROWS)));
            rows = new LinkedHashMap<>();
            found.forEach(this::putRow);
        }
        return rows;
    }

    private List<PartitionName> partitions() {
        if (!isAll()) {
            return Await.result(topics.describe(me.caller(), topic)).partitions().stream()
                    .map(partition -> new PartitionName(topic, partition.index())).toList();
        }
        Predicate<String> visible = me.limits().topics();
        return PartitionRow.of(group, Await.result(groups.progress(me.caller(), name))).stream().filter(row -> visible.test(row.topic()))
                .map(row -> new PartitionName(row.topic(), row.partition())).toList();
    }

    private void putRow(OffsetRow row) {
        rows.put(row.name(), row);
    }

    /**
     * Computes the new offsets. The selection is stored in the rows first, so that a rejected form keeps the user's input.
     *
     * @param selection  maps the name of each selected partition to the text in its field for the new offset
     * @param keepFields whether to use the offsets in those fields, because they come from a preview of the current target
     */
    private List<OffsetRow> plan(Map<String, String> selection, boolean keepFields) {
        List<OffsetRow> selected = selection.entrySet().stream().filter(entry -> rows().containsKey(entry.getKey()))
                .map(entry -> rows.get(entry.getKey()).selected(entry.getValue())).toList();
        selected.forEach(this::putRow);
        if (selection.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "choose.none"));
        }
        if (selected.size() < selection.size()) {
            throw new InputException(Texts.of(TEXTS, "choose.gone",
                    PartitionNames.abbreviate(selection.keySet().stream().filter(partition -> !rows.containsKey(partition)).toList())));
        }
        List<OffsetRow> planned = planner.plan(selected, target, keepFields);
        planned.forEach(this::putRow);
        previewedSignature = target.signature();
        return planned;
    }

    /** Shows the new offsets without committing them. The hidden form field {@code chosen} holds the selected partitions. */
    public void preview() {
        plan(OffsetRow.parseSelection(parameter("chosen")), false);
    }

    /**
     * Commits the new offsets. If the page warned that the group has active members, it submits {@code rejoin=true}; the members are then removed
     * and rejoin automatically. Without that parameter, the reset fails unless the group is empty.
     */
    public void reset() {
        List<OffsetRow> planned = plan(OffsetRow.parseSelection(parameter("chosen")), previewedSignature.equals(target.signature()));
        List<NewOffset> offsets = OffsetPlanner.offsets(planned);
        // A share group's reset also discards delivery counts, so it changes a partition whose start offset stays the same.
        long changed = planned.stream().filter(row -> row.after() != row.before() || getKind().isShare()).count();
        List<String> adjusted = OffsetPlanner.adjusted(planned);
        if (changed == 0) {
            throw new InputException(Texts.of(TEXTS, "refused.unchanged"));
        }
        if (!adjusted.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "refused.adjusted", PartitionNames.abbreviate(adjusted)));
        }
        int removed = Await.result(groups.setOffsets(me.caller(), name, offsets, parameter("rejoin").equals("true") ? Members.REJOIN : Members.NONE));
        notices.addAndRedirect(getKind().text(removed == 0 ? "offsets.set" : "offsets.set.rejoin", name, changed, removed),
                CurrentUrl.of(getKind().page(), "name", name));
    }

    /** Returns display text that explains why a row's new offset is missing or is not the requested one; "" if there is nothing to explain. */
    public String remark(OffsetRow row) {
        boolean isAfterLastRecord = row.remark() == Remark.MOVED_TO_END && target.strategy().equals("time");
        return row.remark() == Remark.NONE ? "" : Texts.of(TEXTS, isAfterLastRecord ? "remark.no.later.record" : "remark." + row.remark());
    }

    public List<OffsetRow> getRows() {
        return List.copyOf(rows().values());
    }

    /** The number of partitions, including those that are not shown. */
    public int getTotal() {
        return total;
    }

    /** Returns the number of members in the group. */
    public int getMembers() {
        rows();
        return group.members().size();
    }

    public GroupKind getKind() {
        rows();
        return GroupKind.of(group.type());
    }

    /** Whether the form shows all of the group's topics. */
    public boolean isAll() {
        return topic.isEmpty();
    }

    /** Returns the reset strategies that the form offers. A share group cannot skip a record. */
    public List<String> getStrategies() {
        return Target.STRATEGIES.stream().filter(strategy -> !strategy.equals(Target.SKIP) || !getKind().isShare()).toList();
    }

    public Target getTarget() {
        return target;
    }

    /** Returns the {@link Target#signature} of the previewed target, which the form submits again; "" if there has been no preview. */
    public String getPreviewed() {
        return previewedSignature;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public String getTopic() {
        return topic;
    }

    public void setTopic(String topic) {
        this.topic = topic == null ? "" : topic.strip();
    }
}
