package org.milena.cdi.runtime;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.milena.cdi.ListenerStatus.State;

/**
 * Reports the state of each listener. It is UP unless a listener opts in with the property {@code readiness}, because the server's readiness also
 * routes its HTTP requests and its Kafka clients. Health needs no login, so errors, which may quote a record, are left out.
 */
@Readiness
@ApplicationScoped
public class ListenerHealth implements HealthCheck {

    private static final Set<State> UNREADY = EnumSet.of(State.CONNECTING, State.OUTAGE, State.STUCK, State.STOPPED);

    @Inject
    ApplicationRuntime runtime;

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder response = HealthCheckResponse.named("milena-listeners " + runtime.name());
        boolean ready = true;
        for (BeanListener listener : runtime.listeners()) {
            State state = listener.status().state();
            response.withData(listener.name(), state.name());
            ready &= !(UNREADY.contains(state) && listener.affectsReadiness());
        }
        return response.status(ready).build();
    }
}
