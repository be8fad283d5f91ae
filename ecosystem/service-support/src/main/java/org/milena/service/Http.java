package org.milena.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;

/** One JSON request with timeouts and a bounded response. It avoids the JDK's {@code HttpClient}, whose thread cannot be stopped in Java 17. */
final class Http {

    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int READ_TIMEOUT_MS = 30_000;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    private Http() {
    }

    /**
     * @param authorization the header's value, or null
     * @param body          JSON, or null
     */
    static Response send(String method, URI url, String authorization, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        if (connection instanceof HttpsURLConnection https) {
            LocalTls.sockets(url).ifPresent(https::setSSLSocketFactory);
        }
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/json");
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
        if (body != null) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES + 1);
            if (bytes.length > MAX_RESPONSE_BYTES) {
                connection.disconnect();
                throw new IOException("The response is larger than " + (MAX_RESPONSE_BYTES >> 20) + " MiB");
            }
            return new Response(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** A complete response. */
    record Response(int status, String body) {

        boolean isSuccess() {
            return status / 100 == 2;
        }
    }
}
