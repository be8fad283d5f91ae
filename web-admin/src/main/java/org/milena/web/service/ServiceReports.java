package org.milena.web.service;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.milena.broker.api.service.Services;

/** Reads the status of a service: from its registration if it is in this server, and otherwise from its REST API. */
@RequestScoped
public class ServiceReports {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @EJB
    private Services services;

    @Inject
    private ServiceClient client;

    /** Empty if the service is not deployed, or the user may not see it. */
    public Optional<ServiceReport> of(Service service) {
        if (!client.isDeployed(service) || !client.may(service, "view")) {
            return Optional.empty();
        }
        if (services.configuredUrl(service.id()).isPresent()) {
            return Optional.of(fetch(service));
        }
        return services.registration(service.id()).map(registration -> registration.status().get().get("json"))
                .map(json -> ServiceReport.of(new ServiceResponse(0, (String) json).object()));
    }

    private ServiceReport fetch(Service service) {
        try {
            ServiceResponse response = client.send(service, "GET", "/service/status", null, TIMEOUT);
            return response.isSuccess() ? ServiceReport.of(response.object()) : ServiceReport.failed(response.error());
        } catch (ServiceUnavailableException e) {
            return ServiceReport.failed(e.getMessage());
        }
    }
}
