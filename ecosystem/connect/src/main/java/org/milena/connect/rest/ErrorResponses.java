package org.milena.connect.rest;

import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import org.apache.kafka.connect.errors.AlreadyExistsException;
import org.apache.kafka.connect.errors.NotFoundException;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers every failure in Connect's error format. Unlike Kafka's mapper, it also covers the errors that a broken plugin throws. */
public final class ErrorResponses implements ExceptionMapper<Throwable> {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

    @Override
    public Response toResponse(Throwable failure) {
        if (failure instanceof ConnectRestException rest) {
            return error(rest.statusCode(), rest.errorCode(), rest.getMessage());
        }
        if (failure instanceof NotSupportedException) {
            return error(415, 415, "The request needs the header Content-Type: application/json");
        }
        int status = 500;
        if (failure instanceof WebApplicationException web) {
            status = web.getResponse().getStatus();
        } else if (failure instanceof NotFoundException) {
            status = 404;
        } else if (failure instanceof AlreadyExistsException) {
            status = 409;
        } else {
            LOG.error("A request to Connect's REST API failed", failure);
        }
        return error(status, status, failure instanceof Error || failure.getMessage() == null ? failure.toString() : failure.getMessage());
    }

    private static Response error(int status, int code, String message) {
        return Response.status(status).type(MediaType.APPLICATION_JSON_TYPE).entity(new ErrorMessage(code, message)).build();
    }
}
