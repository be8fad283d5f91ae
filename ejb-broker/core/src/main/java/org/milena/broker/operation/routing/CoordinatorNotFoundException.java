package org.milena.broker.operation.routing;

import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.protocol.Errors;

/** FindCoordinator returned COORDINATOR_NOT_AVAILABLE, so the request has not reached any coordinator and can be retried safely. */
final class CoordinatorNotFoundException extends CoordinatorNotAvailableException {

    private static final long serialVersionUID = 1L;

    CoordinatorNotFoundException() {
        super(Errors.COORDINATOR_NOT_AVAILABLE.message());
    }
}
