package org.milena.cdi.runtime;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.milena.cdi.ListenerStatus;
import org.milena.cdi.ListenerStatus.State;

/**
 * Reports the state of each listener. It is DOWN if one cannot start. Otherwise it is UP unless a listener opts in with the property
 * {@code readiness}, because the server's readiness also routes its HTTP requests and its Kafka clients. Health needs no login, so errors, which may
 * quote a record, are left out.
 */
@Readiness
@ApplicationScoped
public class ListenerHealth implements HealthCheck {

    private static final Set<State> UNREADY = EnumSet.of(State.CONNECTING, State.OUTAGE, State.STUCK, State.STOPPED);

    @Inject
    ApplicationRuntime runtime;

    /** A check that is not a bean. Its type is not declared, because a caller may run on a server without MicroProfile Health. */
    static Object of(ApplicationRuntime runtime) {
        ListenerHealth health = new ListenerHealth();
        health.runtime = runtime;
        return health;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder response = HealthCheckResponse.named("milena-listeners " + runtime.name());
        boolean ready = true;
        for (BeanListener listener : runtime.listeners()) {
            ListenerStatus status = listener.status();
            State state = status.state();
            boolean cannotStart = state == State.STOPPED && status.lastError() != null;
            response.withData(listener.name(), state.name());
            ready &= !cannotStart && !(UNREADY.contains(state) && listener.affectsReadiness());
        }
        return response.status(ready).build();
    }
}
