package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceClient;
import org.milena.web.service.ServiceResponse;

/** The REST API of {@code milena-sql} for the logged-in user. Pages use it as {@code #{sqlApi}} to hide what the user cannot do. */
@Named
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

    /** Whether the user may create persistent queries. */
    public boolean isMayManage() {
        return client.may(Service.SQL, "manage");
    }

    /** @param body null for none */
    ServiceResponse send(String method, String path, JsonObject body, Duration timeout) {
        return client.send(Service.SQL, method, ROOT + path, body == null ? null : body.toString(), timeout);
    }

    /** @throws RefusedException if the service returns an error */
    JsonObject call(String method, String path, JsonObject body, Duration timeout) {
        ServiceResponse response = send(method, path, body, timeout);
        if (!response.isSuccess()) {
            throw new RefusedException(response.status(), response.error());
        }
        return response.object();
    }

    JsonObject get(String path) {
        return call("GET", path, null, ServiceClient.SHORT_TIMEOUT);
    }

    List<String> tableNames() {
        return Members.objects(get("/tables"), "items").stream().map(table -> table.getString("name")).toList();
    }

    Table table(String name) {
        return Table.of(call("GET", tablePath(name), null, ENGINE_TIMEOUT));
    }

    static String tablePath(String name) {
        return "/tables/" + ServiceClient.encode(name);
    }

    static String queryPath(String name) {
        return "/queries/" + ServiceClient.encode(name);
    }
}
