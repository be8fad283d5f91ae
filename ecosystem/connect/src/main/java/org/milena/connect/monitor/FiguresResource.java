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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.connect.runtime.AbstractStatus;
import org.apache.kafka.connect.runtime.rest.util.SSLUtils;
import org.apache.kafka.connect.util.SinkUtils;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;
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
    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofMillis(TIMEOUT_MS), Duration.ofMillis(TIMEOUT_MS), 2 << 20);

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
        SslContextFactory tls = own.getScheme().equals("https") ? SSLUtils.createClientSideSslContextFactory(worker.config()) : null;
        ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "milena-connect-figures"));
        try {
            if (tls != null) {
                tls.start(); // only reads the keystore and the truststore, so there is nothing to stop
            }
            List<Future<HttpResponse>> responses = new ArrayList<>();
            for (String id : ids) {
                HttpRequest request = new HttpRequest("GET", own.getScheme() + "://" + id + own.getRawPath() + "/milena/figures?scope=worker")
                    .header(HttpHeaders.AUTHORIZATION, authorization);
                if (tls != null) {
                    request.tls(tls.getSslContext()).tlsOptions(tls::customize);
                }
                responses.add(threads.submit(() -> HttpSender.sendDirect(request, LIMITS)));
            }
            for (Future<HttpResponse> pending : responses) {
                Optional<HttpResponse> response = await(pending, deadline).filter(received -> received.status() == 200);
                if (response.isPresent()) {
                    merge(connectors, json.readTree(response.get().body()).path("connectors"));
                }
            }
        } catch (Exception e) {
            LOG.debug("The figures of the workers {} are left out", ids, e);
        } finally {
            threads.shutdownNow();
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
