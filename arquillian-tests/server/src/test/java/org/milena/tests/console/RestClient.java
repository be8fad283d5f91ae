package org.milena.tests.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.milena.testing.Wait;

/** An HTTP client for the REST API, with fixed credentials. */
final class RestClient {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String root;
    private final String authorization;

    /** @param authorization the value of the Authorization header, or null to send none */
    private RestClient(Console console, String authorization) {
        this.root = console.url().replaceFirst("(://[^/]*).*", "$1");
        this.authorization = authorization;
    }

    static RestClient byPassword(Console console, String user, String password) {
        return byPassword(console, user, password, StandardCharsets.UTF_8);
    }

    static RestClient byPassword(Console console, String user, String password, Charset charset) {
        return new RestClient(console, "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(charset)));
    }

    static RestClient byToken(Console console, String token) {
        return new RestClient(console, "Bearer " + token);
    }

    static RestClient anonymous(Console console) {
        return new RestClient(console, null);
    }

    /**
     * Sends a request and asserts the status and the content type of the response.
     *
     * @param path    a path relative to the API's base URL, or the {@code next} link or {@code Location} header of an earlier response
     * @param body    the request body, or null for none
     * @param headers alternating names and values
     * @return the response body, or an empty object if there is none
     */
    JsonObject call(String method, String path, String body, int expectedStatus, String... headers) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body, headers);
        assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(expectedStatus);
        assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith(response.body().isEmpty() ? ""
                : expectedStatus < 400 ? "application/json"
                : "application/problem+json");
        return response.body().isEmpty() ? new JsonObject() : JsonParser.parseString(response.body()).getAsJsonObject();
    }

    /** @param path as for {@link #call}, or the absolute path of an OpenAPI document */
    HttpResponse<String> send(String method, String path, String body, String... headers) throws IOException, InterruptedException {
        URI uri = URI.create(root + (path.matches(".*(/api/v1/|/openapi).*") ? path : "/milena/api/v1" + path));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(uri.toASCIIString()))
                .timeout(Wait.TIMEOUT).method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    /** Creates a user and returns its generated password. Hashing a chosen one takes seconds without the optimizing compiler. */
    String createUser(String name, String role) throws IOException, InterruptedException {
        String password = call("POST", "/users", "{\"name\": \"" + name + "\"}", 201).get("password").getAsString();
        call("PUT", "/users/" + name, "{\"role\": \"" + role + "\"}", 200);
        return password;
    }
}
