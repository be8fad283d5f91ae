package org.milena.sql.web;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.milena.service.ServiceStatus;

/** The readiness check of a load balancer or of Kubernetes. It needs no login, so it reveals only the state, and not the cause of a failure. */
final class HealthServlet extends HttpServlet {

    static final String PATH = "/health";
    private static final long serialVersionUID = 1L;

    private final transient Supplier<ServiceStatus> status;

    HealthServlet(Supplier<ServiceStatus> status) {
        this.status = status;
    }

    static boolean isHealthCheck(HttpServletRequest request) {
        return request.getMethod().equals("GET") && request.getRequestURI().equals(request.getContextPath() + PATH);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ServiceStatus.State state = status.get().state();
        response.setStatus(state == ServiceStatus.State.RUNNING ? HttpServletResponse.SC_OK : HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setContentType("application/json");
        response.getOutputStream().write(("{\"state\":\"" + state + "\"}").getBytes(StandardCharsets.UTF_8));
    }
}
