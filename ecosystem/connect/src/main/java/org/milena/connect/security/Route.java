package org.milena.connect.security;

import java.util.List;
import java.util.Map;
import org.milena.service.Caller;

/**
 * What a REST request needs and how it is audited. A route that is not listed here needs an administrator, unless it only reads.
 *
 * @param rights   the caller needs one of them
 * @param action   for the audit; null if the request is not audited here
 * @param resource for the audit
 */
record Route(List<String> rights, String action, String resource) {

    private static final List<String> READ = List.of(Caller.VIEW, Caller.MANAGE, Caller.SERVICE);
    private static final List<String> MANAGE = List.of(Caller.MANAGE);
    private static final List<String> ADMINISTER = List.of(Caller.ADMINISTER);
    /** Kafka also requires the workers' signature on these requests. */
    private static final List<String> BETWEEN_WORKERS = List.of(Caller.SERVICE, Caller.ADMINISTER);

    /** By the method and the path below {@code /connectors/{name}}. */
    private static final Map<String, String> CONNECTOR_ACTIONS = Map.of(
            "DELETE ", "DeleteConnector",
            "PUT config", "AlterConnector",
            "PATCH config", "AlterConnector",
            "PUT pause", "PauseConnector",
            "PUT resume", "ResumeConnector",
            "PUT stop", "StopConnector",
            "POST restart", "RestartConnector",
            "PATCH offsets", "AlterConnectorOffsets",
            "DELETE offsets", "ResetConnectorOffsets",
            "PUT topics/reset", "ResetConnectorTopics");

    /** @param path its segments, decoded and not empty */
    static Route of(String method, List<String> path) {
        String first = path.isEmpty() ? "" : path.get(0);
        if (first.equals("milena") && path.size() > 1 && path.get(1).equals("migrations")) {
            return unaudited(MANAGE);
        } else if (method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS")) {
            return unaudited(READ);
        } else if (first.equals("connector-plugins")) {
            return unaudited(MANAGE); // a validation runs the plugin's code, which may connect to a database
        } else if (first.equals("connectors")) {
            return path.size() == 1 ? new Route(MANAGE, "CreateConnector", "(new connector)") : ofConnector(method, path);
        } else if (path.size() == 3 && first.equals("admin") && path.get(1).equals("loggers")) {
            return new Route(ADMINISTER, "SetConnectLogLevel", path.get(2));
        }
        return path.equals(List.of("milena", "worker", "restart")) ? new Route(ADMINISTER, "RestartConnectWorker", "worker") : unaudited(ADMINISTER);
    }

    private static Route ofConnector(String method, List<String> path) {
        String connector = path.get(1);
        String request = method + " " + String.join("/", path.subList(2, path.size()));
        if (request.equals("POST tasks") || request.equals("PUT fence")) {
            return unaudited(BETWEEN_WORKERS);
        } else if (request.matches("POST tasks/[^/]+/restart")) {
            return new Route(MANAGE, "RestartConnectorTask", connector + ", task " + path.get(3));
        }
        String action = CONNECTOR_ACTIONS.get(request);
        return action == null ? unaudited(ADMINISTER) : new Route(MANAGE, action, connector);
    }

    private static Route unaudited(List<String> rights) {
        return new Route(rights, null, null);
    }

    boolean admits(Caller caller) {
        return rights.stream().anyMatch(caller::has);
    }

    /** For a caller that it does not admit. */
    String refusal(Caller caller) {
        if (rights.equals(MANAGE)) {
            return caller.name() + " may not manage connectors. That needs the role administrator, or an ACL that allows ALTER on the topic resource "
                    + "service:connect";
        }
        return rights.equals(READ) ? caller.name() + " may not view connectors. That needs a role, or an ACL that allows DESCRIBE on the topic "
                + "resource service:connect" : "This request needs the role administrator";
    }
}
