package org.milena.connect.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.connect.runtime.AbstractStatus;
import org.apache.kafka.connect.runtime.rest.util.SSLUtils;
import org.apache.kafka.connect.util.SinkUtils;
import org.eclipse.jetty.client.CompletableResponseListener;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.HttpClient;
import org.milena.connect.runtime.RunningWorker;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.connect.security.Creator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Throughput, errors and lag of all tasks in the Connect cluster. A task's counters exist only on its worker, so the other workers are asked for
 * theirs. What is not known within two seconds is left out, so that a dead worker does not delay the console.
 */
@Path("/milena/figures")
@Produces(MediaType.APPLICATION_JSON)
public final class FiguresResource {
    private static final Logger LOG = LoggerFactory.getLogger(FiguresResource.class);
    private static final int TIMEOUT_MS = 2_000;

    private final ObjectMapper json = new ObjectMapper();
    private final WorkerSupervisor supervisor;

    public FiguresResource(WorkerSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    /** @param scope {@code worker} for this worker's counters only */
    @GET
    public JsonNode figures(@QueryParam("scope") String scope, @Context HttpHeaders headers) {
        RunningWorker worker = supervisor.require();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        ObjectNode result = json.createObjectNode();
        ObjectNode connectors = result.putObject("connectors");
        TaskFigures.of(worker.worker()).forEach((id, figures) ->
            task(connectors, id.connector(), String.valueOf(id.task())).setAll(json.<ObjectNode>valueToTree(figures)));
        Collection<String> visible = worker.herder().connectors();
        connectors.retain(visible);
        connectors.properties().stream().filter(connector -> !Creator.isManagedByCaller(worker.storedConfig(connector.getKey())))
            .forEach(connector -> connector.getValue().path("tasks").forEach(task -> ((ObjectNode) task).remove("blockedTopic")));
        if ("worker".equals(scope)) {
            return result;
        }
        Map<String, CompletableFuture<Optional<SinkLag>>> lags = new HashMap<>();
        Set<String> others = new TreeSet<>();
        for (String name : visible) {
            connectors.withObjectProperty(name).withObjectProperty("tasks");
            Map<String, String> config = worker.storedConfig(name);
            Creator.of(config).ifPresent(creator -> connectors.withObjectProperty(name).put("creator", creator));
            // Every sink has one of these keys. A source that has one too has no group, and so no lag.
            if (config.containsKey("topics") || config.containsKey("topics.regex")) {
                String group = config.getOrDefault("consumer.override.group.id", SinkUtils.consumerGroupId(name));
                lags.put(name, SinkLag.of(worker.admin(), group, TIMEOUT_MS));
            }
            worker.herder().statusBackingStore().getAll(name).stream().filter(task -> task.state() != AbstractStatus.State.UNASSIGNED)
                .forEach(task -> others.add(task.workerId()));
        }
        others.remove(worker.setup().workerId());
        if (!others.isEmpty()) {
            addOtherWorkers(connectors, worker, others, headers.getHeaderString(HttpHeaders.AUTHORIZATION), deadline);
            connectors.retain(visible); // a worker of release 0.3 reports all
        }
        lags.forEach((name, pending) -> await(pending, deadline).flatMap(lag -> lag).ifPresent(lag -> {
            connectors.withObjectProperty(name).put("lag", lag.total());
            lag.byTask().entrySet().stream().filter(task -> task.getKey() >= 0)
                .forEach(task -> task(connectors, name, task.getKey().toString()).put("lag", task.getValue()));
        }));
        return result;
    }

    /** A worker id has only host and port. The scheme and the context path are taken to be this worker's. */
    private void addOtherWorkers(ObjectNode connectors, RunningWorker worker, Set<String> ids, String authorization, long deadline) {
        URI own = worker.setup().url();
        HttpClient client = new HttpClient();
        client.setFollowRedirects(false);
        if (own.getScheme().equals("https")) {
            client.setSslContextFactory(SSLUtils.createClientSideSslContextFactory(worker.config()));
        }
        try {
            client.start();
            try {
                List<CompletableFuture<ContentResponse>> responses = ids.stream()
                    .map(id -> client.newRequest(own.getScheme() + "://" + id + own.getRawPath() + "/milena/figures?scope=worker")
                        .headers(fields -> fields.put(HttpHeaders.AUTHORIZATION, authorization)))
                    .map(request -> new CompletableResponseListener(request).send()).toList();
                for (CompletableFuture<ContentResponse> pending : responses) {
                    Optional<ContentResponse> response = await(pending, deadline).filter(received -> received.getStatus() == 200);
                    if (response.isPresent()) {
                        merge(connectors, json.readTree(response.get().getContent()).path("connectors"));
                    }
                }
            } finally {
                client.stop();
            }
        } catch (Exception e) {
            LOG.debug("The figures of the workers {} are left out", ids, e);
        }
    }

    private static void merge(ObjectNode connectors, JsonNode remote) {
        remote.properties().forEach(connector -> connector.getValue().path("tasks").properties()
            .forEach(task -> task(connectors, connector.getKey(), task.getKey()).setAll((ObjectNode) task.getValue())));
    }

    private static ObjectNode task(ObjectNode connectors, String connector, String task) {
        return connectors.withObjectProperty(connector).withObjectProperty("tasks").withObjectProperty(task);
    }

    private static <T> Optional<T> await(Future<T> pending, long deadline) {
        try {
            return Optional.of(pending.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("A figure is left out", e);
        }
        return Optional.empty();
    }
}
