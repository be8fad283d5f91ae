package org.milena.connect.rest;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/** Bounds the size of a request body before any other filter reads it: the worker shares its heap with the broker. */
@Priority(0)
public final class RequestLimits implements ContainerRequestFilter {
    static final int MAX_BODY_BYTES = 8 << 20;

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        if (request.getMethod().equals("GET")) {
            return;
        }
        byte[] body = request.getEntityStream().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new ConnectRestException(413, "The request body is larger than " + (MAX_BODY_BYTES >> 20) + " MiB");
        }
        request.setEntityStream(new ByteArrayInputStream(body));
    }
}
