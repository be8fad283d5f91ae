package org.milena.tests.store;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;
import java.sql.SQLException;
import javax.naming.NamingException;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.Listeners;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** What the tests call. */
@Path("/")
@Produces("text/plain")
@ApplicationScoped
public class StoreResource {

    /** Declares topics, although it is not a bean. */
    @ApplicationPath("/")
    @DeclareTopic(name = "store-batches")
    @DeclareTopic(name = "store-calls")
    @DeclareTopic(name = "store-numbers")
    public static class Root extends Application {
    }

    @Inject
    Store store;
    @Inject
    Ledger ledger;
    @Inject
    Listeners listeners;
    @Inject
    @Topic("store-payments")
    Sender<Payment> payments;

    @GET
    @Path("place/{id}/{way}")
    public String place(@PathParam("id") String id, @PathParam("way") String way) {
        try {
            store.place(id, way);
            return "placed";
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    @GET
    @Path("pay/{id}")
    public String pay(@PathParam("id") String id) {
        return payments.send(id, new Payment(id, 1)).topic();
    }

    @GET
    @Path("purchases")
    public String purchases() {
        return String.join("\n", store.rows());
    }

    @GET
    @Path("ledger")
    public String ledger() throws SQLException, NamingException {
        return String.join("\n", ledger.rows());
    }

    @GET
    @Path("listeners/{name}/{action}")
    public String listener(@PathParam("name") String name, @PathParam("action") String action) {
        switch (action) {
            case "pause" -> listeners.get(name).pause();
            case "resume" -> listeners.get(name).resume();
            case "repair" -> Echo.partnerIsDown = false;
            default -> listeners.get(name);
        }
        return listeners.get(name).status().toString();
    }
}
