package org.milena.web.rest;

import jakarta.ws.rs.WebApplicationException;
import java.io.IOException;
import java.util.Optional;
import org.milena.broker.api.access.InvalidUserNameException;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.rest.json.InvalidBodyException;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.security.FieldException;

/** Maps exceptions to {@link Problem}s, the bodies of error responses. */
final class Problems {

    /**
     * An error with this status is never reported as retriable, even if Kafka marks it so. Kafka clients retry on an unknown topic because the topic
     * may just have been created. REST clients need not, because this API responds to a create request only after the topic exists.
     */
    private static final int NOT_FOUND = 404;
    /** An error with this status is always retriable, also BROKER_NOT_AVAILABLE, which Kafka does not mark so. */
    private static final int UNAVAILABLE = 503;

    private Problems() {
    }

    /** Returns empty for an unexpected exception, which is a bug. Also examines the causes, because servers and futures wrap exceptions. */
    static Optional<Problem> of(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            Problem problem = fromException(cause);
            if (problem != null) {
                return Optional.of(problem);
            }
        }
        return Optional.empty();
    }

    /** Maps the failure to create a user, and sets {@code field} if the user's name was rejected. */
    static Problem ofNewUser(OperationException refused) {
        boolean isAboutName = refused.error().equals("DUPLICATE_RESOURCE") || refused instanceof InvalidUserNameException;
        return isAboutName ? fromException(refused).withField("name") : fromException(refused);
    }

    /** Returns null if the exception is not of an expected type. */
    private static Problem fromException(Throwable cause) {
        if (cause instanceof ProblemException problemException) {
            return problemException.problem();
        } else if (cause instanceof OperationException refused) {
            int status = HttpStatuses.of(refused);
            boolean isRetriable = status == UNAVAILABLE || (refused.retriable() && status != NOT_FOUND);
            return Problem.of(status, refused.getMessage()).withKafkaError(refused.error(), isRetriable);
        } else if (cause instanceof InvalidFieldException invalid) {
            return Problem.of(400, invalid.getMessage()).withField(invalid.field());
        } else if (cause instanceof FieldException invalid) {
            return Problem.of(400, invalid.getMessage()).withField(invalid.field());
        } else if (cause instanceof InvalidBodyException) {
            return Problem.of(400, cause.getMessage());
        } else if (cause instanceof IOException) { // the only I/O of a resource is on the client connection
            return Problem.of(400, "The connection failed before the request was complete");
        } else if (cause instanceof WebApplicationException request) {
            return Problem.of(request.getResponse().getStatus(), detail(request.getResponse().getStatus()));
        }
        return null;
    }

    /** The message for a request that the JAX-RS runtime rejects before it reaches a resource. */
    private static String detail(int status) {
        return switch (status) {
            case 404 -> "No resource exists at this URL. See /openapi.json for the available endpoints";
            case 405 -> "This resource does not support the request method. The Allow header lists the supported methods";
            case 406 -> "Responses are JSON. The Accept header must allow application/json";
            case 415 -> "The body must be JSON, and the Content-Type header must be application/json";
            default -> "The request could not be processed";
        };
    }
}
