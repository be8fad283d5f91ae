package org.milena.connect.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.servlet.DispatcherType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.servlet.ServletContainer;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.Caller.Origin;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerState;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.connect.web.ConnectApplication;
import org.milena.connect.web.ConnectService;
import org.milena.connect.web.Extensions;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.testing.Wait;

/** What the WAR runs, in this JVM: the supervised worker, and its REST API behind the login filter on a free loopback port. */
public final class TestWorker implements AutoCloseable {
    /** The administrator of a worker from {@link #on}. */
    public static final String ADMIN = basic("admin", "test-password-1");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern REBALANCING = Pattern.compile(
        "Cannot complete request (momentarily|because of a conflicting operation)|Request cannot be completed because a rebalance");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Server server = new Server();
    private final ConnectService service;
    private final URI url;
    private String authorization = ADMIN;

    /** Starts a worker without waiting for it. */
    public TestWorker(ServiceSettings settings, ServiceOperations operations, List<WorkerExtension> extensions) {
        try {
            ServerConnector connector = new ServerConnector(server, 1, 1);
            connector.setHost("127.0.0.1");
            connector.open();
            server.addConnector(connector);
            url = URI.create("http://127.0.0.1:" + connector.getLocalPort() + "/milena-connect");
            service = new ConnectService(settings, operations, this::url, extensions);
            ServletContextHandler context = new ServletContextHandler("/milena-connect");
            context.addFilter(new FilterHolder(service.filter()), "/*", EnumSet.of(DispatcherType.REQUEST));
            ResourceConfig api = new ResourceConfig().addProperties(new ConnectApplication().getProperties());
            context.addServlet(new ServletHolder(new ServletContainer(api.registerInstances(service.restSingletons()))), "/*");
            server.setHandler(context);
            server.start();
            service.supervisor().start();
        } catch (Exception e) {
            throw new IllegalStateException("The test's worker cannot start", e);
        }
    }

    /**
     * Starts a worker with the deployment's extensions, which treats the broker as Apache Kafka: no grants, and one administrator.
     *
     * @param settings keys without {@code milena.connect.}
     */
    public static TestWorker on(String bootstrapServers, Path dataDirectory, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers, "admin.user", "admin",
            "admin.password", "test-password-1"));
        // Milena reserves the usual names for the service's login.
        all.putAll(Map.of("worker.group.id", "workers", "worker.config.storage.topic", "workers-configs",
            "worker.offset.storage.topic", "workers-offsets", "worker.status.storage.topic", "workers-status"));
        all.putAll(settings);
        ServiceSettings parsed = ServiceSettings.of(ServiceKind.CONNECT, all, dataDirectory);
        ServiceOperations operations = ServiceOperations.of(parsed);
        return new TestWorker(parsed, operations, Extensions.of(parsed, operations));
    }

    /** Starts a worker as the WAR does beside a broker: with service logins and Milena's users. Requests come from the administrator. */
    public static TestWorker beside(EmbeddedBroker broker, Path dataDirectory, Map<String, String> settings) {
        return beside(broker::services, dataDirectory, settings).as(newAdministratorLogin(broker));
    }

    /** @param broker returns null while there is none */
    public static TestWorker beside(Supplier<BiFunction<String, Map<String, Object>, Map<String, Object>>> broker, Path dataDirectory,
                                    Map<String, String> settings) {
        ServiceSettings parsed = ServiceSettings.of(ServiceKind.CONNECT, settings, dataDirectory);
        ServiceOperations operations = ServiceOperations.of(parsed, broker);
        return new TestWorker(parsed, operations, Extensions.of(parsed, operations));
    }

    /** Gives the broker's administrator a new password, and returns the header for it. */
    public static String newAdministratorLogin(EmbeddedBroker broker) {
        return basic("anna", broker.broker().access().users().generatePassword(new Caller("anna", Origin.CONSOLE, null), "anna", null));
    }

    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Sets the {@code Authorization} header of later requests. */
    public TestWorker as(String header) {
        authorization = header;
        return this;
    }

    public URI url() {
        return url;
    }

    public WorkerSupervisor supervisor() {
        return service.supervisor();
    }

    public TestWorker awaitRunning() {
        return await(WorkerState.Phase.RUNNING);
    }

    public TestWorker await(WorkerState.Phase phase) {
        Wait.forValue("the worker to be " + phase, supervisor()::state, state -> state.phase() == phase);
        return this;
    }

    /** Creates or updates a connector, and repeats the request while a rebalance refuses it. */
    public void put(String connector, Map<String, String> config) {
        Wait.untilAsserted("the config of " + connector, () -> {
            Reply reply = send("PUT", "/connectors/" + connector + "/config", config);
            if (reply.status() == 400 || reply.status() == 403) {
                throw new IllegalArgumentException(reply.text());
            }
            assertThat(reply.status()).as(reply.text()).isIn(200, 201);
        });
    }

    /** Waits until the connector has exactly these task states, and returns its status. */
    public JsonNode awaitTasks(String connector, String... states) {
        JsonNode[] status = new JsonNode[1];
        Wait.untilAsserted("the tasks of " + connector, () -> {
            status[0] = get("/connectors/" + connector + "/status").json();
            assertThat(status[0].path("tasks").findValuesAsText("state")).as(status[0].toString()).containsExactly(states);
        });
        return status[0];
    }

    public Reply get(String path) {
        return send("GET", path, null);
    }

    /**
     * Repeats the request while Connect refuses it because of a rebalance, which follows every change of a connector.
     *
     * @param body null, JSON text, or an object to be written as JSON
     */
    public Reply send(String method, String path, Object body) {
        return Wait.forValue(method + " " + path, () -> sendOnce(method, path, body),
            reply -> reply.status() < 400 || !REBALANCING.matcher(reply.text()).find());
    }

    private Reply sendOnce(String method, String path, Object body) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).header("Content-Type", "application/json")
                .method(method, body == null ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body instanceof String text ? text : JSON.writeValueAsString(body)));
            if (authorization != null) {
                request.header("Authorization", authorization);
            }
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        try {
            service.close();
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("The test's worker cannot stop", e);
        }
    }

    /** A response of the REST API. */
    public record Reply(int status, String text) {
        public JsonNode json() {
            try {
                return JSON.readTree(text);
            } catch (IOException e) {
                throw new UncheckedIOException(text, e);
            }
        }
    }
}
