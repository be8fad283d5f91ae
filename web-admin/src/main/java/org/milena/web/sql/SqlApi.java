package org.milena.web.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletResponse;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.milena.sql.message.TableDescription;
import org.milena.sql.message.rest.Items;
import org.milena.sql.message.rest.Named;
import org.milena.sql.message.rest.StatementRequest;
import org.milena.sql.message.rest.StatementResponse;
import org.milena.sql.protocol.Json;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceClient;
import org.milena.web.service.ServiceResponse;

/** The REST API of {@code milena-sql} for the logged-in user. Pages use it as {@code #{sqlApi}} to hide what the user cannot do. */
@jakarta.inject.Named
@RequestScoped
public class SqlApi {

    /** For requests that need the engine, which the first of them starts. */
    static final Duration ENGINE_TIMEOUT = Duration.ofMinutes(3);

    private static final String ROOT = "/api/v1";

    @Inject
    private ServiceClient client;

    public boolean isDeployed() {
        return client.isDeployed(Service.SQL);
    }

    /** Whether the user may run interactive queries and look-ups. */
    public boolean isMayQuery() {
        return client.may(Service.SQL, "query");
    }

    /**
     * Returns the body of the response.
     *
     * @param body a message, or null for none
     * @throws RefusedException if the service returns an error
     */
    String send(String method, String path, Object body, Duration timeout) {
        ServiceResponse response = client.send(Service.SQL, method, ROOT + path, body == null ? null : toJson(body), timeout);
        if (!response.isSuccess()) {
            throw RefusedException.of(response);
        }
        return response.body();
    }

    <T> T get(String path, Class<T> type, Duration timeout) {
        return read(send("GET", path, null, timeout), Json.MAPPER.constructType(type));
    }

    <T> Items<T> list(String path, Class<T> item, Duration timeout) {
        return read(send("GET", path, null, timeout), Json.MAPPER.getTypeFactory().constructParametricType(Items.class, item));
    }

    StatementResponse run(StatementRequest statement) {
        return read(send("POST", "/statements", statement, ENGINE_TIMEOUT), Json.MAPPER.constructType(StatementResponse.class));
    }

    Items<Named> tables() {
        return list("/tables", Named.class, ServiceClient.SHORT_TIMEOUT);
    }

    TableDescription table(String name) {
        return get(tablePath(name), TableDescription.class, ENGINE_TIMEOUT);
    }

    private static <T> T read(String body, JavaType type) {
        try {
            return Json.MAPPER.readValue(body, type);
        } catch (JsonProcessingException e) {
            throw new RefusedException(HttpServletResponse.SC_BAD_GATEWAY,
                    "The response of the SQL service cannot be read. Deploy the console and the service of one release. " + e.getOriginalMessage());
        }
    }

    static String toJson(Object message) {
        try {
            return Json.MAPPER.writeValueAsString(message);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String tablePath(String name) {
        return "/tables/" + ServiceClient.encode(name);
    }

    static String queryPath(String name) {
        return "/queries/" + ServiceClient.encode(name);
    }
}
