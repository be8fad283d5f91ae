package org.milena.web.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/**
 * Sends requests to the provider on the caller's thread. Unlike the SDK's own sender, it limits a response's size and duration, and the number of
 * concurrent requests: a provider that hangs must not occupy the server threads that the password login needs. Thread-safe.
 */
final class ProviderHttp {

    static final int MAX_RESPONSE_BYTES = 1 << 20;
    static final int MAX_CONCURRENT_REQUESTS = 8;

    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);
    private final HttpLimits limits;

    ProviderHttp(Duration timeout) {
        limits = new HttpLimits(timeout, timeout, MAX_RESPONSE_BYTES);
    }

    HTTPResponse send(HTTPRequest request) throws OidcException {
        if (!permits.tryAcquire()) {
            throw OidcException.unavailable("too many logins are waiting for the identity provider");
        }
        try {
            return exchange(request);
        } catch (IOException e) {
            throw OidcException.unavailable("the request to " + request.getURL() + " failed (" + e.getMessage() + ")");
        } finally {
            permits.release();
        }
    }

    private HTTPResponse exchange(HTTPRequest request) throws IOException {
        HttpRequest outgoing = new HttpRequest(request.getMethod().name(), request.getURL().toString())
                .header("Accept", "application/json, application/jwk-set+json").header("Authorization", request.getAuthorization())
                .body(request.getHeaderValue("Content-Type"), request.getBody());
        HttpResponse received = HttpSender.send(outgoing, limits);
        HTTPResponse response = new HTTPResponse(received.status());
        response.setHeader("Content-Type", received.contentType());
        response.setBody(received.body());
        return response;
    }
}
