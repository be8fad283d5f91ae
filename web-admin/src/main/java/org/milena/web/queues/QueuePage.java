package org.milena.web.queues;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Objects;
import java.util.Set;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.groups.GroupKind;
import org.milena.web.groups.GroupPage;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The queue whose id is the request parameter {@code name}. All its tabs show its figures. The overview and the consumers, which the parameter
 * {@code tab} selects, are those of its share group.
 */
@Named
@RequestScoped
public class QueuePage {

    private static final Set<String> TABS = Set.of("consumers");

    @EJB
    private QueueOverviews queues;

    @Inject
    private CurrentUser me;

    @Inject
    private GroupPage group;

    private QueueRow row;

    /** A JMS queue has a page before it has a group. For any other id without a share group, the group's page or error is shown. */
    public void load() {
        if (getId().isEmpty()) {
            throw new InputException(Texts.of("Groups", "name.missing"));
        }
        Queue queue = getRow().queue();
        if (queue.hasGroup() || queue.kind() != Kind.JMS_QUEUE) {
            group.setName(getId());
            group.loadAs(GroupKind.SHARE);
        }
    }

    public String getId() {
        return Objects.requireNonNullElse(Faces.getRequestParameter("name"), "");
    }

    public String getTab() {
        String tab = Faces.getRequestParameter("tab");
        return tab != null && TABS.contains(tab) ? tab : "overview";
    }

    public QueueRow getRow() {
        if (row == null) {
            row = new QueueRow(Await.result(queues.describe(me.caller(), getId())));
        }
        return row;
    }
}
