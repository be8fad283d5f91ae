package org.milena.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.services.ServiceKeys;
import org.milena.common.http.HttpResponse;

/** A Milena broker on another server, reached through its REST API with an administrator's token. */
final class RemoteBroker implements BrokerLink {

    private static final String TOKEN = ServiceKeys.MILENA_TOKEN;
    private static final String URL = ServiceKeys.MILENA_URL;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<Map<String, Object>> MAP = new TypeReference<>() { };

    private final ServiceSettings settings;
    private final URI console;
    private final String authorization;

    /** @param console such as {@code https://broker-1:8443/milena} */
    RemoteBroker(ServiceSettings settings, URI console) {
        this.settings = settings;
        this.console = console;
        authorization = "Bearer " + settings.find(TOKEN).filter(token -> token.matches("\\p{Graph}+")).orElseThrow(() -> new ConfigException(
                settings.fullKey(URL) + " is set, so " + settings.fullKey(TOKEN) + " must be the API token of an administrator"));
    }

    @Override
    public Map<String, Object> call(String operation, Map<String, Object> arguments) {
        HttpResponse response;
        try {
            response = ServiceRequests.send("POST", URI.create(console + "/api/v1/services/" + settings.kind().id() + "/" + operation),
                    authorization, JSON.writeValueAsString(arguments));
        } catch (IOException e) {
            throw new BrokerUnavailableException("Milena at " + console + " cannot be reached: " + e, e);
        }
        if (response.status() == 401 || response.status() == 403) {
            throw new BrokerUnavailableException("Milena at " + console + " refuses the token. Set " + settings.fullKey(TOKEN)
                    + " to a valid API token of an administrator.");
        }
        return (response.isSuccess() ? parse(response.body()) : Optional.<Map<String, Object>>empty())
                .orElseThrow(() -> new BrokerUnavailableException(console + " returned HTTP " + response.status() + " and no result. Check that "
                        + settings.fullKey(URL) + " is the URL of the console, and that the broker is running and not an older version."));
    }

    private static Optional<Map<String, Object>> parse(String body) {
        try {
            return Optional.ofNullable(JSON.readValue(body, MAP));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<URI> registryUrl() {
        return Optional.of(URI.create(console + "/registry"));
    }

    @Override
    public void register(URI url, Supplier<Map<String, Object>> status) {
        // The console of a remote broker finds the service by its own setting, such as milena.connect.url.
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
