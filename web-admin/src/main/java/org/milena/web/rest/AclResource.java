package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.AclView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewAclsInput;
import org.milena.web.rest.view.PresetInput;
import org.milena.web.security.Typed;

/** The stored ACLs. */
@Path("acls")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class AclResource {

    @EJB
    private AclOperations acls;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<AclView>> list(@QueryParam("q") String search, @BeanParam Paging paging) {
        return replies.respond(acls.list(me.caller(), paging.query(search)), paging.toResponse(AclView::of));
    }

    @POST
    public CompletionStage<Listed<AclView>> create(NewAclsInput wanted) {
        List<Acl> created = wanted.read();
        return replies.respond(acls.create(me.caller(), created), done -> AclView.all(created));
    }

    /** A dry run reads the status, so that it needs the same role as the change. */
    @POST
    @Path("presets")
    public CompletionStage<Listed<AclView>> applyPreset(@QueryParam("dryRun") String dryRun, PresetInput wanted) {
        List<Acl> expanded = wanted.expand();
        CompletionStage<?> result = Parameters.bool("dryRun", dryRun, false) ? acls.status(me.caller()) : acls.create(me.caller(), expanded);
        return replies.respond(result, done -> AclView.all(expanded));
    }

    /** Tries the exact spelling first: Kafka clients can store ACLs that {@link Typed} would correct or refuse, and those must be deletable. */
    @DELETE
    public CompletionStage<Void> delete(@QueryParam("principal") String principal, @QueryParam("host") String host,
                                        @QueryParam("permission") String permission, @QueryParam("operation") String operation,
                                        @QueryParam("resourceType") String resourceType, @QueryParam("patternType") String patternType,
                                        @QueryParam("resourceName") String resourceName) {
        Caller caller = me.caller();
        Acl exact = new Acl(Objects.requireNonNullElse(principal, ""), Objects.requireNonNullElse(host, Acl.WILDCARD),
                Typed.keyword("permission", permission, Acl.Permission.ALLOW), Typed.keyword("operation", operation, Acl.Operation.class),
                Typed.keyword("resourceType", resourceType, Acl.ResourceType.class),
                Typed.keyword("patternType", patternType, Acl.PatternType.LITERAL), Objects.requireNonNullElse(resourceName, ""));
        boolean storable = exact.principal().contains(":") && !exact.host().isEmpty() && !exact.resourceName().isEmpty();
        CompletionStage<Integer> first = storable ? acls.delete(caller, List.of(exact)) : CompletableFuture.completedStage(0);
        CompletionStage<Integer> deleted = first.thenComposeAsync(count -> {
            if (count > 0) {
                return CompletableFuture.completedStage(count);
            }
            Acl corrected = Typed.acl(principal, host, permission, operation, resourceType, patternType, resourceName);
            return corrected.equals(exact) ? CompletableFuture.completedStage(0) : acls.delete(caller, List.of(corrected));
        }, replies.executor());
        return replies.respond(deleted, count -> {
            if (count == 0) {
                throw new ProblemException(Problem.of(404, "The ACL does not exist: " + exact));
            }
            return null;
        });
    }
}
