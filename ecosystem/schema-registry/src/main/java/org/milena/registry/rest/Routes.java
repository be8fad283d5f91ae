package org.milena.registry.rest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.milena.registry.model.RegistryError;

/** The table of routes. A template's segment in braces is a variable. */
final class Routes {

    private final List<Route> routes = new ArrayList<>();

    /** A route's handler with the values of its variables. */
    record Match(Function<Call, Response> handler, Map<String, String> variables) {
    }

    private record Route(String method, List<String> template, Function<Call, Response> handler) {

        /** Null if the path does not match. */
        Map<String, String> variables(List<String> path) {
            if (path.size() != template.size()) {
                return null;
            }
            Map<String, String> variables = new HashMap<>();
            for (int i = 0; i < path.size(); i++) {
                String segment = template.get(i);
                if (segment.startsWith("{")) {
                    variables.put(segment.substring(1, segment.length() - 1), path.get(i));
                } else if (!segment.equals(path.get(i))) {
                    return null;
                }
            }
            return variables;
        }
    }

    void add(String method, String template, Function<Call, Response> handler) {
        routes.add(new Route(method, Call.segments(template), handler));
    }

    Match match(String method, List<String> path) {
        List<String> allowed = new ArrayList<>();
        for (Route route : routes) {
            Map<String, String> variables = route.variables(path);
            if (variables != null && route.method().equals(method)) {
                return new Match(route.handler(), variables);
            } else if (variables != null) {
                allowed.add(route.method());
            }
        }
        throw allowed.isEmpty() ? RegistryError.NOT_FOUND.exception("HTTP 404 Not Found")
                : RegistryError.METHOD_NOT_ALLOWED.exception("HTTP 405 Method Not Allowed. Use " + String.join(" or ", allowed));
    }
}
