package org.milena.web.rest;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.migration.AccessCopy;
import org.milena.web.migration.Migrations;
import org.milena.web.rest.view.AccessCopyView;

/** Copies the ACLs and quotas of a migration's source. Connect serves the other routes of migrations. */
@Path("migrations/{name}/access")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class MigrationAccessResource {

    @Inject
    private Migrations migrations;

    @POST
    public AccessCopyView copy(@PathParam("name") String name, @QueryParam("dryRun") String dryRun, @QueryParam("confirm") String confirm) {
        boolean apply = !Parameters.bool("dryRun", dryRun, false);
        boolean confirmed = Parameters.bool("confirm", confirm, false);
        AccessCopy copy = read(name);
        if (apply && !confirmed && !copy.getEffects().isEmpty()) {
            throw new ProblemException(Problem.of(409, "The copy affects other users. " + copy.getEffects().get(0)
                    + " List all effects with dryRun=true, and accept them with confirm=true."));
        }
        if (apply) {
            copy.apply();
        }
        return AccessCopyView.of(copy, apply);
    }

    private AccessCopy read(String name) {
        try {
            return migrations.access(name);
        } catch (OperationException e) {
            throw switch (e.error()) {
                case "CONNECT_CONFLICT" -> new ProblemException(Problem.of(409, e.getMessage()));
                case "CONNECT_REQUEST_FAILED" -> new ProblemException(Problem.of(502, e.getMessage()));
                default -> e;
            };
        }
    }
}
