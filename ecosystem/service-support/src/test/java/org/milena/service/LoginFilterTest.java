package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which requests reach a service, and what the others get. */
class LoginFilterTest {

    private static final String AUTHORIZATION = "Authorization";

    /** A broker that knows two viewers and a user without rights. */
    private final ServiceOperations operations = ServiceOperations.of(ServiceSettings.of(ServiceKind.SQL, Map.of(), Path.of("unused")),
            () -> (operation, arguments) -> switch (String.valueOf(arguments.getOrDefault("authorization", operation))) {
                case "sql/authorize" -> Map.of("allowed", arguments.get("grant").equals("1:vera") ? arguments.get("names") : List.of());
                case "limited" -> Map.of("name", "lim", "role", "VIEWER", "grant", "1:lim", "rights", List.of("view"));
                case "viewer" -> Map.of("name", "vera", "role", "VIEWER", "grant", "1:vera", "rights", List.of("view"), "address", "127.0.0.9");
                case "nobody" -> Map.of("name", "app", "role", "NONE", "grant", "1:app", "rights", List.of());
                case "locked" -> Map.of("error", "unauthenticated", "message", "Wait.", "retryAfterMs", 3000);
                case "down" -> Map.of("error", "unavailable", "message", "Stopping.");
                default -> Map.of("error", "unauthenticated", "message", "Wrong.");
            });

    @Test
    void onlyAnAuthenticatedRequestPasses() throws Exception {
        assertThat(send("POST", "/a", AUTHORIZATION, "viewer")).isEqualTo("200 passed vera from 127.0.0.9");
        assertThat(send("GET", "/a")).startsWith("401 ");
        assertThat(send("GET", "/a", AUTHORIZATION, "other")).isEqualTo("401 {\"error_code\":401,\"message\":\"Wrong.\"}");
        assertThat(send("GET", "/a", AUTHORIZATION, "locked")).startsWith("429 ");
        assertThat(send("GET", "/a", AUTHORIZATION, "down")).startsWith("503 ").contains("Stopping.");
    }

    @Test
    void aPageOfAnotherOriginCannotChangeAnything() throws Exception {
        assertThat(send("POST", "/a", AUTHORIZATION, "viewer", "Sec-Fetch-Site", "same-site")).startsWith("403 ");
        assertThat(send("POST", "/a", AUTHORIZATION, "viewer", "Origin", "http://other.example", "Host", "milena.example")).startsWith("403 ");
        assertThat(send("POST", "/a", AUTHORIZATION, "viewer", "Origin", "http://milena.example", "Host", "milena.example")).startsWith("200 ");
    }

    @Test
    void statusAndMetricsNeedTheRightToView() throws Exception {
        assertThat(send("GET", "/service/status", AUTHORIZATION, "viewer")).startsWith("503 ");
        try (operations) {
            operations.register(URI.create("http://127.0.0.1:1"), () -> new ServiceStatus(ServiceStatus.State.RUNNING, "",
                    List.of(new ServiceStatus.Failure("q", -1, "cause")), List.of()));
            assertThat(send("GET", "/service/status", AUTHORIZATION, "viewer"))
                    .isEqualTo("200 {\"state\":\"RUNNING\",\"message\":\"\",\"failures\":[{\"name\":\"q\",\"task\":-1,\"cause\":\"cause\"}]}");
            assertThat(send("GET", "/service/status", AUTHORIZATION, "limited")).endsWith("\"failures\":[]}");
            assertThat(send("GET", "/service/metrics", AUTHORIZATION, "viewer")).contains("\nmilena_sql_up 1.0\n");
            assertThat(send("GET", "/service/metrics", AUTHORIZATION, "nobody")).startsWith("403 ");
        }
    }

    /** Returns the status and the body. */
    private String send(String method, String path, String... headers) throws Exception {
        Map<Object, Object> values = new HashMap<>(Map.of("status", 200));
        for (int i = 0; i < headers.length; i += 2) {
            values.put(headers[i], headers[i + 1]);
        }
        Body body = new Body();
        InvocationHandler exchange = (proxy, called, arguments) -> switch (called.getName()) {
            case "getMethod" -> method;
            case "getServletPath" -> path;
            case "getRemoteAddr" -> "127.0.0.1";
            case "getHeader", "getAttribute" -> values.get(arguments[0]);
            case "setAttribute" -> values.put(arguments[0], arguments[1]);
            case "setStatus" -> values.put("status", arguments[0]);
            case "getOutputStream" -> body;
            default -> null;
        };
        new LoginFilter(() -> operations).doFilter(proxy(HttpServletRequest.class, exchange), proxy(HttpServletResponse.class, exchange),
                (request, response) -> body.write(("passed " + LoginFilter.caller(request).name() + " from " + request.getRemoteAddr())
                        .getBytes(StandardCharsets.UTF_8)));
        return values.get("status") + " " + body.bytes.toString(StandardCharsets.UTF_8);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Collects a response's body. */
    private static final class Body extends ServletOutputStream {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(int b) {
            bytes.write(b);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
