package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.testing.Wait;

/**
 * Replays REST requests, and checks that each response still has what the response of a release had. Responses may gain members.
 *
 * <p>A file has lines of the form {@code METHOD PATH [as MEDIA-TYPE] [BODY]}, each followed by indented facts about its response. {@code {id}} in a
 * path is the last id that a response had. A replay writes the same file with the current facts to {@code target/release}. Before you freeze
 * that file, remove the facts that depend on timing, such as a new job's figures and the loggers that exist.
 */
final class ReleasedExchanges {

    private static final Pattern REQUEST = Pattern.compile("(\\w+) (\\S+)(?: as (\\S+))? ?(.*)");
    /** A service that is busy, rebalancing or behind its topics refuses a request with one of these. */
    private static final Set<Integer> RETRIABLE = Set.of(404, 409, 429, 500, 503);

    private final UpgradedServer server;
    private final String base;
    private final Predicate<String> hasFixedValue;
    private String id = "";

    /** @param fixedMembers a regular expression for the members whose values are compared. Of the others, only the type is */
    ReleasedExchanges(UpgradedServer server, String base, String fixedMembers) {
        this.server = server;
        this.base = base;
        this.hasFixedValue = Pattern.compile(fixedMembers).asMatchPredicate();
    }

    void replay(String name, String commit) throws IOException {
        List<String> current = new ArrayList<>();
        for (String exchange : Files.readString(UpgradedServer.RESOURCES.resolve(name + "-" + commit + ".txt")).split("\n(?! )")) {
            List<String> lines = exchange.lines().map(String::strip).toList();
            current.add(lines.get(0));
            check(lines.get(0), lines.subList(1, lines.size())).forEach(fact -> current.add("  " + fact));
        }
        Files.write(Files.createDirectories(Path.of("target", "release")).resolve(name + ".txt"), current);
    }

    private Set<String> check(String line, List<String> released) {
        Matcher request = REQUEST.matcher(line);
        assertThat(request.matches()).as(line).isTrue();
        String method = request.group(1);
        String path = base + request.group(2).replace("{id}", id);
        String accept = request.group(3) == null ? "*/*" : request.group(3);
        Response response = Wait.forValue(line + " returns " + released, SqlOnServer.TIMEOUT,
                () -> describe(server.send("admin", method, path, request.group(4), accept)),
                latest -> latest.facts().containsAll(released) || !method.equals("GET") && !RETRIABLE.contains(latest.status()));
        assertThat(response.facts()).as("%s: %s", line, response.body()).containsAll(released);
        return response.facts();
    }

    private Response describe(HttpResponse<String> response) {
        Set<String> facts = new LinkedHashSet<>(List.of("status " + response.statusCode()));
        String body = response.body();
        if (!body.isEmpty()) {
            String type = response.headers().firstValue("Content-Type").orElse("").split(";")[0];
            facts.add("type " + type);
            if (type.endsWith("ndjson")) {
                body.lines().filter(line -> !line.isEmpty()).forEach(line -> describe("line", JsonParser.parseString(line), facts));
            } else if (type.endsWith("json")) {
                describe("body", JsonParser.parseString(body), facts);
            } else {
                facts.add("text " + new JsonPrimitive(body));
            }
        }
        return new Response(response.statusCode(), body, facts);
    }

    private void describe(String name, JsonElement element, Set<String> facts) {
        if (element instanceof JsonObject object) {
            object.entrySet().forEach(member -> describe(name + "." + member.getKey(), member.getValue(), facts));
        } else if (element.isJsonArray()) {
            facts.add(name + ": array");
            element.getAsJsonArray().forEach(item -> describe(name + "[]", item, facts));
        } else if (element instanceof JsonPrimitive value) {
            String type = value.isString() ? "string" : value.isNumber() ? "number" : "boolean";
            facts.add(hasFixedValue.test(name) ? name + " = " + value : name + ": " + type);
            if (name.equals("body.id")) {
                id = value.getAsString();
            }
        }
    }

    private record Response(int status, String body, Set<String> facts) {
    }
}
