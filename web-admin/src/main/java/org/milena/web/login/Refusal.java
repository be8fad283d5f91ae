package org.milena.web.login;

import jakarta.json.Json;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.registry.rest.Response;

/**
 * The response to a request that is not admitted: an error page for browsers, and a JSON body in the format of RFC 9457 for API clients.
 *
 * @param delay how long the client must wait before its next login attempt; zero if it need not wait
 */
record Refusal(int status, String title, String reason, Duration delay) {

    static final Refusal UNAUTHENTICATED = new Refusal(HttpServletResponse.SC_UNAUTHORIZED, "Unauthorized",
            "Authentication is required. Send a user name and password (Basic) or a token (Bearer).", Duration.ZERO);
    static final Refusal CROSS_SITE = new Refusal(HttpServletResponse.SC_FORBIDDEN, "Forbidden",
            "The request was refused because it came from a page of another site.", Duration.ZERO);

    private static final int TOO_MANY_REQUESTS = 429;

    /** Returns a refusal with status 401, or with status 429 if the client must wait before its next login attempt. */
    static Refusal of(LoginRefusedException e) {
        return e.getWait().isZero() ? new Refusal(HttpServletResponse.SC_UNAUTHORIZED, "Unauthorized", e.getMessage(), Duration.ZERO)
                : new Refusal(TOO_MANY_REQUESTS, "Too Many Requests", e.getMessage(), e.getWait());
    }

    /** Responds with a JSON body if {@code api} is true, and otherwise with the error page. */
    void send(HttpServletResponse response, boolean api) throws IOException {
        setRetryAfter(response);
        if (!api) {
            response.sendError(status, reason);
            return;
        }
        setStatus(response);
        response.setContentType("application/problem+json");
        response.setCharacterEncoding("UTF-8");
        response.getWriter().write(Json.createObjectBuilder().add("title", title).add("status", status).add("detail", reason).build().toString());
    }

    /** Responds in the schema registry's error format, with its default content type and with the HTTP status as the {@code error_code}. */
    void sendToRegistryClient(HttpServletResponse response) throws IOException {
        setRetryAfter(response);
        setStatus(response);
        response.setContentType(Response.contentType(null));
        response.getOutputStream().write(Response.error(status, status, reason).body());
    }

    private void setRetryAfter(HttpServletResponse response) {
        if (!delay.isZero()) {
            // The header has whole seconds, so the delay is rounded up.
            response.setHeader("Retry-After", String.valueOf(delay.plusMillis(999).toSeconds()));
        }
    }

    private void setStatus(HttpServletResponse response) {
        response.setStatus(status);
        if (status == HttpServletResponse.SC_UNAUTHORIZED) {
            response.setHeader("WWW-Authenticate", "Basic realm=\"Milena\", charset=\"UTF-8\"");
        }
    }
}
