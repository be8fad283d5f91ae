package org.milena.service;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/** A service's JSON requests to the broker's console or a schema registry, either of which may be on this application server. */
final class ServiceRequests {

    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofSeconds(5), Duration.ofSeconds(30), 16 << 20);

    private ServiceRequests() {
    }

    /**
     * @param authorization the header's value, or null
     * @param body          JSON, or null
     */
    static HttpResponse send(String method, URI url, String authorization, String body) throws IOException {
        return HttpSender.send(new HttpRequest(method, url.toString()).header("Authorization", authorization).body("application/json", body)
                .tls(LocalTls.context(url).orElse(null)), LIMITS);
    }
}
