package org.milena.web.rest;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Converts every exception to a {@link Problem} response. An unexpected exception is logged and results in status 500. */
@Provider
public class ProblemMapper implements ExceptionMapper<Throwable> {

    private static final Logger LOG = System.getLogger(ProblemMapper.class.getName());
    private static final int UNAVAILABLE = 503;

    @Override
    public Response toResponse(Throwable thrown) {
        Problem problem = Problems.of(thrown).orElseGet(() -> {
            LOG.log(Level.ERROR, "A REST request failed with an unexpected error. The client received status 500", thrown);
            return Problem.of(500, "An unexpected error occurred. See the application server's log for details");
        });
        ResponseBuilder response = Response.status(problem.status()).type("application/problem+json").entity(problem);
        if (problem.status() == UNAVAILABLE) {
            response.header(HttpHeaders.RETRY_AFTER, 1);
        }
        if (thrown instanceof WebApplicationException refused && refused.getResponse().getHeaderString(HttpHeaders.ALLOW) != null) {
            response.header(HttpHeaders.ALLOW, refused.getResponse().getHeaderString(HttpHeaders.ALLOW));
        }
        return response.build();
    }
}
