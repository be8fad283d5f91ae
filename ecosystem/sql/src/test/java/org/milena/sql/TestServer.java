package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.service.Caller;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Failure;
import org.milena.sql.protocol.Json;
import org.milena.sql.rest.Request;
import org.milena.sql.rest.Response;
import org.milena.testing.CheapJvm;
import org.milena.testing.Wait;

/** The SQL service of one server, with a real broker and a {@link ScriptedEngine}. */
final class TestServer implements AutoCloseable {

    static final String ADMIN = "anna";

    final SqlService service;
    final List<Thread> threads = new CopyOnWriteArrayList<>();
    final AtomicLong loginNanos = new AtomicLong();
    /** Whether the cluster reports a broker of release 0.3. */
    volatile boolean olderBroker;
    private final Path directory;
    private final Supplier<EmbeddedBroker> broker;
    private final ServiceOperations operations;
    private Supplier<Map<String, Object>> registered;

    /** A response. */
    record Reply(int status, String text) {

        JsonNode json() {
            return parse(text);
        }

        JsonNode expect(int expected) {
            assertThat(status).as(text).isEqualTo(expected);
            return json();
        }

        String problem(int expected) {
            return expect(expected).get("detail").asText();
        }
    }

    /** The server is named after its directory. */
    TestServer(Path directory, Supplier<EmbeddedBroker> broker, Map<String, String> settings) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.broker = broker;
        ServiceSettings source = ServiceSettings.of(ServiceKind.SQL, settings, directory);
        operations = ServiceOperations.of(source, () -> (name, arguments) -> olderBroker && name.equals("sql/jobs")
                ? Map.of("stage", "UNBOUND", "jobs", List.of(), "olderBrokers", List.of(2)) : broker.get().services().apply(name, arguments));
        service = new SqlService(new SqlSettings(source), operations, () -> new ProcessBuilder(CheapJvm.command("-cp",
                System.getProperty("java.class.path"), ScriptedEngine.class.getName(), directory.toString())),
                URI.create("http://" + directory.getFileName() + ":8080/milena-sql"), task -> {
                    Thread thread = new Thread(task);
                    threads.add(thread);
                    return thread;
                }, loginNanos::get);
    }

    static JsonNode parse(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param line the method and the path, such as {@code GET /results/1?from=0} */
    Response handle(String user, String line, String body, String accept) {
        return handleFrom("127.0.0.1", user, line, body, accept);
    }

    /** @param address the client's, as the servlet container would report it */
    Response handleFrom(String address, String user, String line, String body, String accept) {
        String[] parts = line.split("[ ?&]");
        Map<String, List<String>> parameters = Arrays.stream(parts).skip(2).map(pair -> pair.split("="))
                .collect(Collectors.groupingBy(pair -> pair[0], Collectors.mapping(pair -> pair[1], Collectors.toList())));
        String grant = broker.get().broker().access().serviceLogins().grantOf(user).orElseThrow().toString();
        Caller known = operations.userAt(grant, address);
        Caller caller = new Caller(user, known.role(), grant, known.rights(), "REST", address);
        return service.handle(new Request(caller, parts[0], parts[1], parameters, body.getBytes(StandardCharsets.UTF_8), false, accept));
    }

    static Reply read(Response response) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            if (response.body() != null) {
                response.body().writeTo(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Reply(response.status(), out.toString(StandardCharsets.UTF_8));
    }

    Reply call(String user, String line) {
        return call(user, line, "");
    }

    /** The body may have single quotes for double ones. */
    Reply call(String user, String line, String body) {
        return read(handle(user, line, body.replace('\'', '"'), ""));
    }

    Reply run(String user, String sql) {
        return call(user, "POST /statements", "{'sql':'" + sql + "'}");
    }

    JsonNode awaitState(String query, String state) {
        return Wait.forValue("the state " + state + " of " + query, () -> call(ADMIN, "GET /queries/" + query).json(),
                view -> view.path("state").asText().equals(state));
    }

    /** The requests of one operation that this server's engines have received. */
    List<JsonNode> requests(String operation) throws IOException {
        Path journal = directory.resolve("journal");
        String text = Files.exists(journal) ? Files.readString(journal) : "";
        List<JsonNode> requests = new ArrayList<>();
        text.substring(0, text.lastIndexOf('\n') + 1).lines().map(TestServer::parse).filter(request -> request.get("op").asText().equals(operation))
                .forEach(requests::add);
        return requests;
    }

    JsonNode awaitRequest(String operation, int number) {
        return Wait.forValue(operation + " number " + number, () -> requests(operation), all -> all.size() >= number).get(number - 1);
    }

    /** The process of the last engine that this server started. */
    ProcessHandle engine() throws IOException {
        List<JsonNode> starts = requests("configure");
        return ProcessHandle.of(starts.get(starts.size() - 1).get("pid").asLong()).orElseThrow();
    }

    /** What the console reads from the service. It stays readable after the broker has stopped. */
    Map<String, Object> registeredStatus() {
        if (registered == null) {
            operations.register(URI.create("http://127.0.0.1:8080/milena-sql"), service::status);
            registered = Wait.forValue("the registration", () -> broker.get().broker().services().registration("sql"), Optional::isPresent)
                    .orElseThrow().status();
        }
        return registered.get();
    }

    void failJobs(String code, String message) throws IOException {
        Files.move(Files.write(directory.resolve("failure.new"), Json.bytes(new Failure(ErrorCode.valueOf(code), message, null))),
                directory.resolve("failure"), StandardCopyOption.ATOMIC_MOVE);
    }

    void repairJobs() throws IOException {
        Files.delete(directory.resolve("failure"));
    }

    @Override
    public void close() {
        service.close();
        operations.close();
    }
}
