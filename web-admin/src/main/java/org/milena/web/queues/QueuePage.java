package org.milena.web.queues;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Set;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.groups.GroupKind;
import org.milena.web.groups.GroupPage;
import org.milena.web.page.InputException;
import org.milena.web.page.PageQuery;
import org.milena.web.page.Texts;

/**
 * The queue whose id is the request parameter {@code name}. All its tabs show its figures. The parameter {@code tab} selects the
 * consumers or the dead letters instead of the overview.
 */
@Named
@RequestScoped
public class QueuePage {

    private static final String DEAD_LETTERS = "dead-letters";
    private static final Set<String> TABS = Set.of("consumers", DEAD_LETTERS);

    @Inject
    private QueueRows rows;

    @Inject
    private GroupPage group;

    private QueueRow row;

    /** A JMS queue has a page before it has a group. For any other id without a share group, the group's page or error is shown. */
    public void load() {
        if (getId().isEmpty()) {
            throw new InputException(Texts.of("Groups", "name.missing"));
        }
        Queue queue = getRow().queue();
        boolean needsGroup = queue.hasGroup() ? !getTab().equals(DEAD_LETTERS) : queue.kind() != Kind.JMS_QUEUE;
        if (needsGroup) {
            group.setName(getId());
            group.loadAs(GroupKind.SHARE);
        }
    }

    public String getId() {
        return PageQuery.get("name");
    }

    public String getTab() {
        String tab = PageQuery.get("tab");
        return TABS.contains(tab) ? tab : "overview";
    }

    public QueueRow getRow() {
        if (row == null) {
            row = rows.describe(getId());
        }
        return row;
    }
}
