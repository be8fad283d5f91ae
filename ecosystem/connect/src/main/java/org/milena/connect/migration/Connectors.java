package org.milena.connect.migration;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.NotFoundException;
import org.apache.kafka.connect.runtime.rest.LocalRestClient;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServerConfig;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.milena.connect.runtime.RunningWorker;

/**
 * The connectors of migrations, for one request. Changes go through Connect's REST API with the caller's login, so they are authorized, audited
 * and forwarded to the leader like any others.
 */
final class Connectors {

    private static final TypeReference<JsonNode> JSON = new TypeReference<>() { };
    private static final int MAX_ERROR_LENGTH = 500;

    private final RunningWorker worker;
    private final HttpHeaders headers;

    Connectors(RunningWorker worker, HttpHeaders headers) {
        this.worker = worker;
        this.headers = headers;
    }

    List<Plan> plans() {
        return worker.herder().connectors().stream().sorted().flatMap(name -> Plan.of(name, worker.storedConfig(name)).stream()).toList();
    }

    Optional<Plan> plan(String name) {
        return Plan.of(Plan.recordsConnector(name), worker.storedConfig(Plan.recordsConnector(name)));
    }

    boolean exists(String connector) {
        return !worker.storedConfig(connector).isEmpty();
    }

    boolean isExactlyOnce() {
        return worker.config().exactlyOnceSourceEnabled();
    }

    void create(String connector, Map<String, String> config) {
        send("POST", "", Map.of("name", connector, "config", config));
        Waiting.until("this worker to read the config of " + connector, () -> exists(connector));
    }

    void patch(String connector, Map<String, String> patch) {
        send("PATCH", "/" + connector + "/config", patch);
    }

    void delete(String connector) {
        if (exists(connector)) {
            send("DELETE", "/" + connector, null);
            Waiting.until("the deletion of " + connector, () -> !exists(connector));
        }
    }

    /** Returns when the connectors have no tasks any more. */
    void stop(List<String> connectors) {
        List<String> existing = connectors.stream().filter(this::exists).toList();
        existing.forEach(connector -> send("PUT", "/" + connector + "/stop", null));
        for (String connector : existing) {
            Waiting.until(connector + " to stop",
                    () -> status(connector).filter(status -> status.connector().state().equals("STOPPED") && status.tasks().isEmpty()).isPresent());
        }
    }

    void resume(List<String> connectors) {
        connectors.stream().filter(this::exists).forEach(connector -> send("PUT", "/" + connector + "/resume", null));
    }

    /** The source offset of each partition's last copied record. */
    Map<TopicPartition, Long> copiedOffsets(Plan plan) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (JsonNode entry : send("GET", "/" + plan.recordsConnector() + "/offsets", null).path("offsets")) {
            JsonNode partition = entry.path("partition");
            if (partition.path("cluster").asText().equals(plan.alias())) {
                offsets.put(new TopicPartition(partition.path("topic").asText(), partition.path("partition").asInt()),
                        entry.at("/offset/offset").asLong(-1));
            }
        }
        return offsets;
    }

    /** The state that the connectors alone imply: never CAUGHT_UP. */
    Status brief(Plan plan) {
        if (plan.completed()) {
            return Status.brief(plan, Status.State.COMPLETED, null);
        }
        for (String connector : plan.connectors()) {
            Optional<String> problem = exists(connector) ? status(connector).flatMap(Connectors::problem)
                    : Optional.of("The connector " + connector + " was deleted. The cut-over still sets the groups' offsets.");
            if (problem.isPresent()) {
                return Status.brief(plan, Status.State.FAILED, problem.get());
            }
        }
        boolean running = status(plan.recordsConnector())
                .filter(status -> !status.tasks().isEmpty() && status.tasks().stream().allMatch(task -> task.state().equals("RUNNING"))).isPresent();
        return Status.brief(plan, running ? Status.State.COPYING : Status.State.STARTING, null);
    }

    private static Optional<String> problem(ConnectorStateInfo status) {
        if (List.of("PAUSED", "STOPPED").contains(status.connector().state())) {
            return Optional.of("The connector " + status.name() + " is " + status.connector().state() + ". Resume it, or cut over.");
        }
        List<ConnectorStateInfo.AbstractState> parts = new ArrayList<>(List.of(status.connector()));
        parts.addAll(status.tasks());
        return parts.stream().filter(part -> part.state().equals("FAILED")).findFirst()
                .map(part -> "The connector " + status.name() + " has failed: " + rootCause(part.trace()) + " Fix the cause and restart it.");
    }

    private static String rootCause(String trace) {
        String cause = String.valueOf(trace).lines().reduce((kept, line) -> line.startsWith("Caused by: ") ? line : kept).orElse("")
                .replaceFirst("^Caused by: ", "");
        return cause.length() > MAX_ERROR_LENGTH ? cause.substring(0, MAX_ERROR_LENGTH) + "..." : cause;
    }

    private Optional<ConnectorStateInfo> status(String connector) {
        try {
            return Optional.of(worker.herder().connectorStatus(connector));
        } catch (NotFoundException notStartedYet) {
            return Optional.empty();
        }
    }

    /** Connect refuses requests with a conflict while its workers rebalance, which every change to a connector causes. */
    private JsonNode send(String method, String path, Object body) {
        String url = worker.setup().url().toString().replaceFirst("/*$", "/connectors") + path;
        RestClient client = new LocalRestClient(RestServerConfig.forPublic(null, worker.setup().overrides()), worker.setup().url());
        JsonNode[] response = new JsonNode[1];
        Waiting.until("Connect's workers to finish a rebalance", () -> {
            try {
                response[0] = client.httpRequest(url, method, headers, body, JSON).body();
                return true;
            } catch (ConnectRestException e) {
                if (e.statusCode() == MigrationException.CONFLICT && !String.valueOf(e.getMessage()).contains("already exists")) {
                    return false;
                }
                throw e;
            }
        });
        return response[0];
    }
}
