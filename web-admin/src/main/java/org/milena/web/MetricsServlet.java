package org.milena.web;

import jakarta.ejb.EJB;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.milena.broker.api.MetricsService;
import org.milena.broker.api.service.Services;
import org.milena.web.service.Service;

/** What Prometheus scrapes. */
@WebServlet("/metrics")
public class MetricsServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @EJB
    private transient MetricsService metrics;

    @EJB
    private transient Services services;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String accept = request.getHeader("Accept");
        response.setContentType(metrics.contentType(accept));
        response.setHeader("Cache-Control", "no-store");
        // First, because OpenMetrics ends with a marker.
        String format = metrics.contentType(accept).startsWith("application/openmetrics-text") ? "openMetrics" : "prometheus";
        for (Service service : Service.values()) {
            if (services.registration(service.id()).map(each -> each.status().get().get(format)).orElse(null) instanceof String text) {
                response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
        metrics.scrape(response.getOutputStream(), accept);
    }
}
