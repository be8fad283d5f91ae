package org.milena.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Authenticates every request to a service and makes its {@link Caller} the request's principal. A refusal has the body
 * {@code {"error_code":401,"message":"..."}}, with the status 401, 403 (a request that another web site caused), 429 (too many failed logins) or
 * 503 (no broker). Add it for {@code /*} with {@code ServletContext.addFilter}.
 *
 * <p>It also serves {@code GET /service/status} and {@code GET /service/metrics}, for a service on a server without a broker.
 */
public final class LoginFilter implements Filter {

    private static final String CALLER = Caller.class.getName();
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String STATUS = "/service/status";
    private static final String METRICS = "/service/metrics";

    private final Supplier<ServiceOperations> operations;
    private final Predicate<HttpServletRequest> exempt;

    /** @param operations may throw {@link BrokerUnavailableException} */
    public LoginFilter(Supplier<ServiceOperations> operations) {
        this(operations, request -> false);
    }

    /** @param exempt selects the requests that pass without a caller, because the service authenticates them in another way */
    public LoginFilter(Supplier<ServiceOperations> operations, Predicate<HttpServletRequest> exempt) {
        this.operations = operations;
        this.exempt = exempt;
    }

    /** The caller of a request that has passed the filter; null for an exempt one. */
    public static Caller caller(ServletRequest request) {
        return (Caller) request.getAttribute(CALLER);
    }

    @Override
    public void doFilter(ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain) throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) servletRequest;
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        if (isFromOtherSite(request)) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, "Requests that a web page causes are refused. Use the console or an HTTP client.");
            return;
        }
        if (exempt.test(request)) {
            chain.doFilter(request, response);
            return;
        }
        Caller caller;
        try {
            caller = operations.get().authenticate(request.getHeader("Authorization"), request.getRemoteAddr());
        } catch (LoginRefusedException e) {
            refuse(response, e);
            return;
        } catch (BrokerUnavailableException e) {
            response.setHeader("Retry-After", "5");
            refuse(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, e.getMessage());
            return;
        }
        String path = request.getServletPath() + (request.getPathInfo() == null ? "" : request.getPathInfo());
        if (request.getMethod().equals("GET") && (path.equals(STATUS) || path.equals(METRICS))) {
            report(response, caller, path.equals(METRICS));
            return;
        }
        request.setAttribute(CALLER, caller);
        chain.doFilter(new CallerRequest(request, caller), response);
    }

    private void report(HttpServletResponse response, Caller caller, boolean metrics) throws IOException {
        if (!caller.has(Caller.VIEW)) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, "The status needs the role viewer or a higher one.");
            return;
        }
        Optional<ServiceOperations.Report> report;
        try {
            report = operations.get().report(caller);
        } catch (BrokerUnavailableException e) {
            refuse(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, e.getMessage());
            return;
        }
        if (report.isEmpty()) {
            refuse(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "The service is starting.");
            return;
        }
        response.setContentType(metrics ? "text/plain; version=0.0.4; charset=utf-8" : "application/json");
        response.getOutputStream().write((metrics ? report.get().prometheus() : report.get().json()).getBytes(StandardCharsets.UTF_8));
    }

    /** A browser repeats Basic credentials on its own, so a page of another origin must not be able to change anything. */
    private static boolean isFromOtherSite(HttpServletRequest request) {
        if (request.getMethod().equals("GET") || request.getMethod().equals("HEAD")) {
            return false;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String origin = request.getHeader("Origin");
        return origin != null && !origin.endsWith("://" + request.getHeader("Host"));
    }

    private static void refuse(HttpServletResponse response, LoginRefusedException refusal) throws IOException {
        if (refusal.retryAfter().isZero()) {
            response.setHeader("WWW-Authenticate", "Basic realm=\"Milena\", charset=\"UTF-8\"");
            refuse(response, HttpServletResponse.SC_UNAUTHORIZED, refusal.getMessage());
        } else {
            response.setHeader("Retry-After", String.valueOf(Math.max(1, refusal.retryAfter().toSeconds())));
            refuse(response, TOO_MANY_REQUESTS, refusal.getMessage());
        }
    }

    private static void refuse(HttpServletResponse response, int status, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("application/json");
        response.getOutputStream().write(JsonNodeFactory.instance.objectNode().put("error_code", status).put("message", message).toString()
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Shows the caller to the servlet API and to JAX-RS. */
    private static final class CallerRequest extends HttpServletRequestWrapper {

        private final Caller caller;

        CallerRequest(HttpServletRequest request, Caller caller) {
            super(request);
            this.caller = caller;
        }

        @Override
        public Principal getUserPrincipal() {
            return caller;
        }

        @Override
        public String getRemoteUser() {
            return caller.name();
        }

        @Override
        public String getRemoteAddr() {
            return caller.address() == null ? super.getRemoteAddr() : caller.address();
        }

        @Override
        public boolean isUserInRole(String role) {
            return caller.role().equals(role);
        }
    }
}
