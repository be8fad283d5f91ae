package org.milena.web.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Sends requests to the provider on the caller's thread. Unlike the SDK's own sender, it limits a response's size and duration, and the number of
 * concurrent requests: a provider that hangs must not occupy the server threads that the password login needs. Thread-safe.
 */
final class ProviderHttp {

    static final int MAX_RESPONSE_BYTES = 1 << 20;
    static final int MAX_CONCURRENT_REQUESTS = 8;

    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);
    private final Duration timeout;

    ProviderHttp(Duration timeout) {
        this.timeout = timeout;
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
        long deadline = System.nanoTime() + timeout.toNanos();
        request.setConnectTimeout((int) timeout.toMillis());
        request.setReadTimeout((int) timeout.toMillis());
        request.setFollowRedirects(false);
        request.setAccept("application/json, application/jwk-set+json");
        request.setHeader("Connection", "close"); // An idle connection would outlive the deployment.
        HttpURLConnection connection = request.toHttpURLConnection();
        try {
            int status = connection.getResponseCode();
            if (status < 0) {
                throw new IOException("the response is not HTTP");
            }
            HTTPResponse response = new HTTPResponse(status);
            response.setHeader("Content-Type", connection.getContentType());
            try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
                response.setBody(body == null ? "" : read(body, deadline));
            }
            return response;
        } finally {
            connection.disconnect();
        }
    }

    private static String read(InputStream body, long deadline) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
            bytes.write(buffer, 0, count);
            if (bytes.size() > MAX_RESPONSE_BYTES) {
                throw new IOException("the response is larger than " + MAX_RESPONSE_BYTES + " bytes");
            }
            if (System.nanoTime() - deadline > 0) {
                throw new SocketTimeoutException("Read timed out");
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
