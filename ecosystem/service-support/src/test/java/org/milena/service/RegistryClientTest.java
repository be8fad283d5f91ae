package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.milena.service.RegistryClient.Reference;
import org.milena.service.RegistryClient.Schema;

/** The client's requests, and how it tells a missing schema from a missing registry. */
class RegistryClientTest {

    @Test
    void registersAndReadsSchemas() throws IOException {
        List<StubServer.Request> requests = new CopyOnWriteArrayList<>();
        Schema schema = new Schema("AVRO", "\"하늘\"", List.of(new Reference("n", "s", 2)));
        try (StubServer registry = new StubServer(request -> {
            requests.add(request);
            return new StubServer.Response(200, """
                    {"subject":"a/b c","version":3,"id":7,"schema":"\\"하늘\\"","references":[{"name":"n","subject":"s","version":2}]}""");
        })) {
            assertThat(client(registry).register("a/b c", schema)).isEqualTo(7);
            assertThat(client(registry).latest("a/b c")).contains(new RegistryClient.Version("a/b c", 3, 7, schema));
        }
        assertThat(requests.get(0)).isEqualTo(new StubServer.Request("POST", "/subjects/a%2Fb%20c/versions", Urls.basic("u", "p"), """
                {"schemaType":"AVRO","schema":"\\"하늘\\"","references":[{"name":"n","subject":"s","version":2}]}"""));
    }

    @Test
    void onlyTheRegistrysOwnErrorMeansThatASchemaIsMissing() throws IOException {
        try (StubServer registry = new StubServer(request -> switch (request.uri()) {
            case "/schemas/ids/1" -> new StubServer.Response(404, "{\"error_code\":40403,\"message\":\"Schema not found\"}");
            case "/schemas/ids/2" -> new StubServer.Response(403, "{\"error_code\":40301,\"message\":\"Denied\"}");
            default -> new StubServer.Response(404, "<html>Not Found</html>");
        })) {
            assertThat(client(registry).byId(1, null)).isEmpty();
            assertThatExceptionOfType(RegistryException.class).isThrownBy(() -> client(registry).byId(2, null))
                    .withMessageContaining("Denied").matches(e -> !e.isRetriable());
            assertThatExceptionOfType(RegistryException.class).isThrownBy(() -> client(registry).byId(3, null))
                    .matches(RegistryException::isRetriable);
        }
    }

    private static RegistryClient client(StubServer registry) {
        return new RegistryClient(new RegistryAccess(URI.create(registry.url()), "u", "p"));
    }
}
