package org.milena.records.content;

import jakarta.json.JsonException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.ExternalRegistrySettings;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/**
 * Sends GET requests to the instances of an external registry, starting with the one that responded last. It follows no redirect, so the
 * credentials reach only the configured URLs.
 */
final class RegistryHttp {

    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofSeconds(2), Duration.ofSeconds(2), 4 << 20);

    private final ExternalRegistrySettings settings;
    private volatile int preferred;

    RegistryHttp(ExternalRegistrySettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the members of the JSON response.
     *
     * @param what names the requested schema in messages
     */
    Map<?, ?> get(String path, String what) throws RegistryException {
        List<String> failures = new ArrayList<>();
        boolean responded = false;
        int first = preferred;
        for (int i = 0; i < settings.urls().size(); i++) {
            int index = (first + i) % settings.urls().size();
            String url = settings.urls().get(index).replaceAll("/+$", "");
            try {
                HttpResponse response = HttpSender.send(new HttpRequest("GET", url + path).header("Authorization", settings.authorization())
                        .header("Accept", "application/vnd.schemaregistry.v1+json, application/json"), LIMITS);
                if (response.status() < 500) {
                    preferred = index;
                    return members(response, what);
                }
                responded = true;
                failures.add("The schema registry at " + url + " returned HTTP " + response.status() + " for " + what);
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw RegistryException.failed("The request to the schema registry was interrupted", e);
                }
                failures.add("The schema registry at " + url + " is not reachable (" + e.getMessage() + ")");
            }
        }
        throw responded ? RegistryException.failed(String.join(". ", failures), null) : RegistryException.unavailable(String.join(". ", failures));
    }

    private Map<?, ?> members(HttpResponse response, String what) throws RegistryException {
        if (response.status() == 404) {
            throw RegistryException.unknown("The schema registry has no " + what);
        }
        if (response.status() == 401) {
            throw RegistryException.unavailable("The schema registry " + (settings.authorization() == null ? "requires a login. Set"
                    : "refused the login. Check") + " milena.schema.registry.basic.auth.user.info or milena.schema.registry.bearer.auth.token");
        }
        if (response.status() != 200) {
            throw RegistryException.failed("The schema registry returned HTTP " + response.status() + " for " + what, null);
        }
        try {
            if (JsonText.parse(response.body()) instanceof Map<?, ?> members && members.get("schema") instanceof String) {
                return members;
            }
        } catch (JsonException e) {
            throw RegistryException.failed("The schema registry returned invalid JSON for " + what, e);
        }
        throw RegistryException.failed("The schema registry's response contains no schema", null);
    }
}
