package org.milena.connect.migration;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.connect.security.Creator;
import org.milena.service.AuditEntry;
import org.milena.service.Caller;
import org.milena.service.LoginFilter;
import org.milena.service.ServiceOperations;

/** The REST routes of migrations. All need the right to manage connectors, because they use the source's credentials. */
@Path("/milena/migrations")
@Produces(MediaType.APPLICATION_JSON)
public final class MigrationResource {

    /** Each request holds a server thread and Kafka clients, and needs a second thread for its calls of Connect's API. */
    private static final int MAX_CONCURRENT_REQUESTS = 4;

    private final WorkerSupervisor supervisor;
    private final ServiceOperations operations;
    private final Verifiers verifiers;
    private final SchemaImports imports;
    private final Semaphore requests = new Semaphore(MAX_CONCURRENT_REQUESTS);
    private final Semaphore changes = new Semaphore(1);

    /** The request to inspect a source. */
    public record InspectRequest(Source source) {
    }

    MigrationResource(WorkerSupervisor supervisor, ServiceOperations operations, Verifiers verifiers, SchemaImports imports) {
        this.supervisor = supervisor;
        this.operations = operations;
        this.verifiers = verifiers;
        this.imports = imports;
    }

    @GET
    public List<Status> list(@Context HttpServletRequest request, @Context HttpHeaders headers) {
        Caller caller = manager(request);
        Connectors connectors = new Connectors(supervisor.require(), headers);
        List<Plan> plans = connectors.plans().stream()
                .filter(plan -> Creator.mayChange(caller, supervisor.require().storedConfig(plan.recordsConnector()))).toList();
        try {
            return plans.isEmpty() ? List.of() : run(request, headers, (migrations, own) -> migrations.list(plans));
        } catch (MigrationException unmeasured) {
            return plans.stream().map(connectors::brief).toList();
        }
    }

    @POST
    @Path("inspect")
    @Consumes(MediaType.APPLICATION_JSON)
    public Inspection inspect(InspectRequest body, @Context HttpServletRequest request, @Context HttpHeaders headers) {
        return run(request, headers, (migrations, connectors) -> migrations.inspect(required(body.source())));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response start(StartRequest body, @Context HttpServletRequest request, @Context HttpHeaders headers) {
        String name = body.name() != null && Plan.NAME.matcher(body.name()).matches() ? body.name() : "";
        List<String> warnings = change("StartMigration", name, request, () -> run(request, headers, (migrations, connectors) -> {
            required(body.source());
            if (body.schemas() && !LoginFilter.caller(request).isAdministrator()) {
                throw new MigrationException(MigrationException.FORBIDDEN, "Only an administrator can migrate schemas.");
            }
            if (operations.jobLogins().hasOlderBrokers()) {
                throw new MigrationException(MigrationException.CONFLICT, "A migration cannot start while a broker runs release 0.3, whose "
                        + "worker cannot run its tasks. Finish the rolling upgrade first.");
            }
            return migrations.start(body);
        }));
        return Response.status(Response.Status.CREATED).entity(Map.of("name", name, "warnings", warnings)).build();
    }

    @GET
    @Path("{name}")
    public Status status(@PathParam("name") String name, @Context HttpServletRequest request, @Context HttpHeaders headers) {
        return run(request, headers, (migrations, connectors) -> migrations.status(ownPlan(connectors, name, request)));
    }

    @GET
    @Path("{name}/access")
    public AccessRules access(@PathParam("name") String name, @Context HttpServletRequest request, @Context HttpHeaders headers) {
        if (!LoginFilter.caller(request).isAdministrator()) {
            throw new MigrationException(MigrationException.FORBIDDEN, "Only an administrator can migrate ACLs and quotas.");
        }
        return run(request, headers, (migrations, connectors) -> migrations.access(plan(connectors, name)));
    }

    @POST
    @Path("{name}/cutover")
    public Status cutOver(@PathParam("name") String name, @QueryParam("force") boolean force, @Context HttpServletRequest request,
                          @Context HttpHeaders headers) {
        return change(force ? "ForceMigrationCutOver" : "CutOverMigration", name, request,
                () -> run(request, headers, (migrations, connectors) -> migrations.cutOver(ownPlan(connectors, name, request), force)));
    }

    @DELETE
    @Path("{name}")
    public Response delete(@PathParam("name") String name, @Context HttpServletRequest request, @Context HttpHeaders headers) {
        return change("DeleteMigration", name, request, () -> run(request, headers, (migrations, connectors) -> {
            migrations.delete(ownPlan(connectors, name, request));
            return Response.noContent().build();
        }));
    }

    private <T> T run(HttpServletRequest request, HttpHeaders headers, BiFunction<Migrations, Connectors, T> step) {
        Caller caller = manager(request);
        if (!requests.tryAcquire()) {
            throw new MigrationException(MigrationException.BUSY, "This worker is busy with other requests about migrations. Try again.");
        }
        try {
            Connectors connectors = new Connectors(supervisor.require(), headers);
            T result = step.apply(new Migrations(connectors, operations.client(caller.grant(), null), verifiers, imports), connectors);
            imports.expire();
            verifiers.retain(connectors.plans());
            return result;
        } finally {
            requests.release();
        }
    }

    private <T> T change(String action, String name, HttpServletRequest request, Supplier<T> step) {
        AuditEntry entry = AuditEntry.of(manager(request), action, name);
        if (!changes.tryAcquire()) {
            throw new MigrationException(MigrationException.CONFLICT, "Another migration is being started, cut over or deleted. Try again.");
        }
        try {
            T result = step.get();
            operations.audit(entry);
            return result;
        } catch (ConnectRestException e) {
            operations.audit(entry.withError(e.statusCode() == MigrationException.FORBIDDEN ? AuditEntry.DENIED : AuditEntry.FAILED, e.getMessage()));
            throw e;
        } finally {
            changes.release();
        }
    }

    private static Caller manager(HttpServletRequest request) {
        Caller caller = LoginFilter.caller(request);
        if (!caller.has(Caller.MANAGE)) {
            throw new MigrationException(MigrationException.FORBIDDEN, "Migrations need the right to manage connectors.");
        }
        return caller;
    }

    private static Plan plan(Connectors connectors, String name) {
        return connectors.plan(name).orElseThrow(() -> new MigrationException(MigrationException.NOT_FOUND, "There is no migration " + name + "."));
    }

    private Plan ownPlan(Connectors connectors, String name, HttpServletRequest request) {
        Plan plan = plan(connectors, name);
        Creator.requireMayChange(manager(request), plan.recordsConnector(), supervisor.require().storedConfig(plan.recordsConnector()));
        return plan;
    }

    private static Source required(Source source) {
        if (source == null) {
            throw new MigrationException(MigrationException.INVALID, "The request needs the member \"source\".");
        }
        return source;
    }
}
