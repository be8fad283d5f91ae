package org.milena.web.rest;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.web.queues.QueueOrder;
import org.milena.web.queues.QueueRow;
import org.milena.web.queues.QueueRows;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.QueueView;

/** Share groups, JMS queues and JMS subscriptions as the console's list of queues shows them. The resources of groups and topics change them. */
@Path("queues")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class QueueResource {

    @Inject
    private QueueRows rows;

    @GET
    public Listed<QueueView> list(@QueryParam("q") String search, @QueryParam("type") String type, @QueryParam("sort") String sort,
                                  @BeanParam Paging paging) {
        Parameters.Sort<QueueOrder> order = Parameters.sort(sort, QueueOrder.BY_COLUMN, QueueOrder.NAME);
        return paging.toResponse(QueueView::of).apply(rows.list(paging.query(search), kind(type), order.column(), order.descending()));
    }

    @GET
    @Path("{group}")
    public QueueView get(@PathParam("group") String id) {
        QueueRow row = rows.describe(id);
        if (row.queue().kind() == Kind.SHARE_GROUP && !row.queue().hasGroup()) {
            throw new ProblemException(Problem.of(404, "Queue " + id + " does not exist, or you may not describe it. Use the id that the "
                    + "list has, which differs from a JMS name with special characters"));
        }
        return QueueView.of(row);
    }

    /** Null for all kinds. */
    private static Kind kind(String type) {
        if (type == null || type.equals("all")) {
            return null;
        }
        if (!QueueRows.KINDS.containsKey(type)) {
            throw new InvalidFieldException("type", "must be one of all, jms, subscription, share");
        }
        return QueueRows.KINDS.get(type);
    }
}
