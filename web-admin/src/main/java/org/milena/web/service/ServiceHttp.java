package org.milena.web.service;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.milena.broker.api.service.Services;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/** Sends requests to the services, and limits their duration, their number and the size of a response. Thread-safe. */
@ApplicationScoped
public class ServiceHttp {

    /** For each service. It leaves most of the server's request threads to other pages while a service hangs. */
    static final int MAX_CONCURRENT_REQUESTS = 12;

    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Map<Service, Semaphore> permits =
            Map.of(Service.CONNECT, new Semaphore(MAX_CONCURRENT_REQUESTS), Service.SQL, new Semaphore(MAX_CONCURRENT_REQUESTS));

    @EJB
    private Services services;

    /**
     * @param body JSON, or null
     * @throws IOException with a short cause as its message
     */
    ServiceResponse send(Service service, String method, String url, String authorization, String body, Duration timeout) throws IOException {
        HttpRequest request = new HttpRequest(method, url).header("Authorization", authorization).body("application/json", body);
        if (!permits.get(service).tryAcquire()) {
            throw new IOException(MAX_CONCURRENT_REQUESTS + " other requests are waiting for it");
        }
        try {
            if (url.startsWith("https:")) {
                services.tls(service.id(), URI.create(url)).ifPresent(request::tls);
            }
            HttpResponse response = HttpSender.send(request, new HttpLimits(CONNECT_TIMEOUT, timeout, MAX_RESPONSE_BYTES));
            return new ServiceResponse(response.status(), response.body());
        } finally {
            permits.get(service).release();
        }
    }
}
