package org.milena.web.queues;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The list of queues, filtered, sorted and paged by the query parameters. */
@Named
@RequestScoped
public class QueueList {

    @Inject
    private QueueRows rows;

    @Inject
    private ListParameters parameters;

    private Page<QueueRow> page;

    public void load() {
        ListQuery part = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        QueueOrder order = QueueOrder.BY_COLUMN.getOrDefault(parameters.getColumn(), QueueOrder.NAME);
        page = rows.list(part, QueueRows.KINDS.get(getType()), order, parameters.isDescending());
    }

    /** Serves the address of the JMS page of release 0.4, which listed queues, or with {@code type=topic} subscriptions. */
    public void redirectFromJms() {
        String type = "topic".equals(Faces.getRequestParameter("type")) ? "subscription" : "jms";
        Faces.redirect(CurrentUrl.of("queues", "type", type, "q", parameters.getSearch()));
    }

    /** The type filter; "" for all queues. */
    public String getType() {
        String type = Faces.getRequestParameter("type");
        return type != null && QueueRows.KINDS.containsKey(type) ? type : "";
    }

    public Page<QueueRow> getPage() {
        if (page == null) { // a view action does not run for a posted form
            load();
        }
        return page;
    }
}
