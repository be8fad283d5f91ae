package org.milena.web.sql;

import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.milena.web.page.Display;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.service.ServiceClient;
import org.milena.web.service.ServiceResponse;
import org.milena.web.service.ServiceUnavailableException;

/**
 * Serves the editor's script. It passes a fixed set of requests on to the SQL service as the session's user. Those that change something are
 * forms, so that the console checks their token. An error is a JSON object with {@code detail}, and with the position that the service reports.
 */
@WebServlet("/sql-editor/*")
public class EditorServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final int POLL_WAIT_MS = 1000;

    @Inject
    private transient SqlApi api;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        serve(request, response);
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        serve(request, response);
    }

    private void serve(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ServiceResponse result;
        try {
            result = route(request);
        } catch (ServiceUnavailableException e) {
            result = error(HttpServletResponse.SC_SERVICE_UNAVAILABLE, e.getMessage());
        } catch (InputException e) {
            result = error(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
        }
        JsonObject body = result.object();
        if (!result.isSuccess()) {
            body = Json.createObjectBuilder(body).add("detail", result.error()).build();
        }
        // A 401 of the service does not mean that the session has ended.
        response.setStatus(result.isSuccess() ? HttpServletResponse.SC_OK
                : result.status() == HttpServletResponse.SC_UNAUTHORIZED ? HttpServletResponse.SC_FORBIDDEN : result.status());
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.getOutputStream().write(body.toString().getBytes(StandardCharsets.UTF_8));
    }

    private ServiceResponse route(HttpServletRequest request) {
        return switch (request.getMethod() + " " + request.getPathInfo()) {
            case "GET /tables" -> api.send("GET", "/tables", null, ServiceClient.SHORT_TIMEOUT);
            case "GET /functions" -> api.send("GET", "/functions", null, SqlApi.ENGINE_TIMEOUT);
            case "GET /table" -> api.send("GET", SqlApi.tablePath(segment(request, "name")), null, SqlApi.ENGINE_TIMEOUT);
            case "GET /result" -> rows(request);
            case "POST /statement" -> api.send("POST", "/statements", statement(request), SqlApi.ENGINE_TIMEOUT);
            case "POST /cancel" -> api.send("DELETE", resultPath(request), null, ServiceClient.SHORT_TIMEOUT);
            case "POST /csv" -> ok(Json.createObjectBuilder().add("text", Rows.csv(parameter(request, "rows"))).build());
            default -> error(HttpServletResponse.SC_NOT_FOUND, "The editor has no such operation.");
        };
    }

    private ServiceResponse rows(HttpServletRequest request) {
        ServiceResponse page = api.send("GET", resultPath(request) + "?waitMs=" + POLL_WAIT_MS + "&from="
                + ServiceClient.encode(parameter(request, "from")), null, ServiceClient.SHORT_TIMEOUT);
        return page.isSuccess() ? ok(Rows.asText(page.object())) : page;
    }

    private static JsonObject statement(HttpServletRequest request) {
        // A browser submits line breaks as CR LF.
        JsonObjectBuilder statement = Json.createObjectBuilder().add("sql", parameter(request, "sql").replace("\r\n", "\n"))
                .add("live", parameter(request, "live").equals("true")).add("dryRun", parameter(request, "dryRun").equals("true"));
        for (String name : List.of("from", "name", "onError", "deadLetterTopic")) {
            if (!parameter(request, name).isBlank()) {
                statement.add(name, parameter(request, name).strip());
            }
        }
        String limit = parameter(request, "limit").strip();
        if (limit.matches("[0-9]{1,9}")) {
            statement.add("limit", Integer.parseInt(limit));
        } else if (!limit.isEmpty()) {
            throw new InputException(Texts.in(Display.locale(request), "Sql", "limit.invalid"));
        }
        return statement.build();
    }

    private static String resultPath(HttpServletRequest request) {
        return "/results/" + ServiceClient.encode(segment(request, "id"));
    }

    /** A parameter that becomes a segment of a path, where dots or nothing would select another route. */
    private static String segment(HttpServletRequest request, String name) {
        String value = parameter(request, name);
        if (value.matches("\\.{0,2}")) {
            throw new InputException("The parameter " + name + " is missing or invalid.");
        }
        return value;
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    private static ServiceResponse ok(JsonObject body) {
        return new ServiceResponse(HttpServletResponse.SC_OK, body.toString());
    }

    private static ServiceResponse error(int status, String detail) {
        return new ServiceResponse(status, Json.createObjectBuilder().add("detail", detail).build().toString());
    }
}
