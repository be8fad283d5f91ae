package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.milena.broker.api.service.Services;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.ServiceArgumentsInput;
import org.milena.web.rest.view.ServiceResultView;

/** The broker's service operations, for Kafka Connect or streaming SQL on a server without a broker. */
@Path("services")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ServiceResource {

    @EJB
    private Services services;

    @Inject
    private CurrentUser me;

    @POST
    @Path("{service}/{operation}")
    @Consumes(MediaType.APPLICATION_JSON)
    public ServiceResultView call(@PathParam("service") String service, @PathParam("operation") String operation, ServiceArgumentsInput arguments) {
        return ServiceResultView.of(services.call(me.caller(), service, operation, arguments.toMap()));
    }
}
