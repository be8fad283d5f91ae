package org.milena.connector.schema;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/** A registry at one or more URLs, which are tried in turn. */
public final class HttpRegistry implements RegistryTransport {

    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofSeconds(30), Duration.ofSeconds(30), 16 << 20);

    private final List<String> urls;
    private final String authorization;
    private volatile int preferred;

    /**
     * @param urls separated by commas
     * @param userInfo {@code user:password}, or null
     * @param token a bearer token, or null
     * @throws IllegalArgumentException naming the property that is wrong
     */
    public HttpRegistry(String urls, String userInfo, String token) {
        this.urls = Arrays.stream(urls.split(",")).map(String::strip).filter(url -> !url.isEmpty()).map(HttpRegistry::checked).toList();
        if (this.urls.isEmpty()) {
            throw new IllegalArgumentException("schemaRegistryUrl must contain a URL");
        }
        if (userInfo != null && token != null) {
            throw new IllegalArgumentException("Set schemaRegistryUserInfo or schemaRegistryToken, not both");
        }
        if (userInfo != null && !userInfo.contains(":")) {
            throw new IllegalArgumentException("schemaRegistryUserInfo must have the form user:password");
        }
        if (token != null && !token.matches("[!-~]+")) {
            throw new IllegalArgumentException("schemaRegistryToken must contain only printable ASCII characters, and no spaces");
        }
        if (userInfo != null) {
            authorization = "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8));
        } else {
            authorization = token == null ? null : "Bearer " + token;
        }
    }

    /** The message omits the URL, which may contain a password. */
    private static String checked(String url) {
        String problem = "schemaRegistryUrl must list http or https URLs without credentials or a query, such as http://host:8080/milena/registry";
        try {
            URI uri = new URI(url);
            boolean http = "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
            if (!http || uri.getRawAuthority() == null || uri.getRawAuthority().contains("@") || uri.getRawQuery() != null) {
                throw new IllegalArgumentException(problem);
            }
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(problem + " (" + e.getReason() + ")");
        }
        return url.replaceFirst("/+$", "");
    }

    @Override
    public Response send(String path, String body) throws IOException {
        int first = preferred;
        for (int attempt = 0; ; attempt++) {
            int index = (first + attempt) % urls.size();
            boolean last = attempt == urls.size() - 1;
            try {
                Response response = exchange(urls.get(index) + path, body);
                if (last || response.status() < 500) {
                    preferred = index;
                    return response;
                }
            } catch (IOException e) {
                if (last) {
                    throw e;
                }
            }
        }
    }

    private Response exchange(String url, String body) throws IOException {
        HttpResponse response = HttpSender.send(new HttpRequest(body == null ? "GET" : "POST", url).header("Accept", MEDIA_TYPE)
                .header("Authorization", authorization).body(MEDIA_TYPE, body), LIMITS);
        return new Response(response.status(), response.body());
    }

    @Override
    public String toString() {
        return "at " + String.join(", ", urls);
    }
}
