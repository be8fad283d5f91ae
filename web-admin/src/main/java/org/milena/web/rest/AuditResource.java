package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.AuditPage;
import org.milena.web.rest.view.AuditView;

/** Searches the audit log. */
@Path("audit")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class AuditResource {

    private static final int DEFAULT_SIZE = 100;
    private static final int MAX_SIZE = 1000;

    @EJB
    private AuditTrail audit;

    @Inject
    private CurrentUser me;

    /** Returns the matching entries, newest first. */
    @GET
    public AuditPage search(@QueryParam("q") String text, @QueryParam("from") String from, @QueryParam("until") String until,
                            @QueryParam("before") String before, @QueryParam("size") String size, @Context UriInfo uriInfo) {
        int limit = Parameters.number("size", size, DEFAULT_SIZE, 1, MAX_SIZE);
        List<Entry> found = audit.search(me.caller(), new Query(text == null ? "" : text.strip(), Parameters.parseTimestamp("from", from),
                Parameters.parseTimestamp("until", until), Parameters.number("before", before, Long.MAX_VALUE, 0, Long.MAX_VALUE), limit));
        return new AuditPage(found.stream().map(AuditView::of).toList(), found.size() < limit ? Optional.empty()
                : Optional.of(Links.withParameter(uriInfo, "before", String.valueOf(found.get(found.size() - 1).id()))));
    }
}
