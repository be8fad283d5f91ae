package org.milena.client.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the mechanisms check and cache. Logins at a broker are in SecureListenersTest. */
class MechanismsTest {

    private static final byte[] START = {};
    private static final byte[] SALT = {1, 2, 3};

    private final Scram scram = new Scram(ScramMechanism.SCRAM_SHA_256, "shop", "secret");
    private long second;

    private Mechanism.Exchange challenged(boolean withOwnNonce, int iterations) throws Exception {
        Mechanism.Exchange login = scram.begin();
        String nonce = new ClientFirstMessage(login.respond(START)).nonce();
        login.respond(new ServerFirstMessage(withOwnNonce ? nonce : "another", "server", SALT, iterations).toBytes());
        return login;
    }

    @Test
    void scramVerifiesTheServer() throws Exception {
        Mechanism.Exchange login = challenged(true, 4096);
        assertThatThrownBy(() -> login.respond(new ServerFinalMessage(null, new byte[32]).toBytes())).hasMessageContaining("signature is wrong");
        assertThatThrownBy(() -> challenged(true, 4096).respond(START)).hasMessageContaining("message is invalid");
        assertThatThrownBy(() -> challenged(false, 4096)).hasMessageContaining("nonce");
        assertThatThrownBy(() -> challenged(true, 1)).hasMessageContaining("demands 1 iterations");
        assertThatThrownBy(() -> challenged(true, Integer.MAX_VALUE)).hasMessageContaining("iterations");
    }

    @Test
    void scramHashesThePasswordOncePerSalt() throws Exception {
        ScramFormatter formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        byte[] first = scram.saltedPassword(formatter, new ServerFirstMessage("a", "b", SALT, 4096));
        assertThat(scram.saltedPassword(formatter, new ServerFirstMessage("c", "d", SALT.clone(), 4096))).isSameAs(first);
        assertThat(scram.saltedPassword(formatter, new ServerFirstMessage("c", "d", new byte[] {4}, 4096))).isNotEqualTo(first);
    }

    @Test
    void aTokenFileIsReadForEachLogin(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("token"), "first\n");
        Mechanism mechanism = new OAuthBearer(Map.of(SaslKeys.TOKEN_URL, file.toUri().toString()));
        assertThat(mechanism.begin("host").respond(START)).asString(UTF_8).isEqualTo("n,,\1auth=Bearer first\1\1");
        Files.writeString(file, "second");
        Mechanism.Exchange login = mechanism.begin("host");
        assertThat(login.respond(START)).asString(UTF_8).contains("Bearer second");
        assertThat(login.respond("{\"status\":\"invalid_token\"}".getBytes(UTF_8))).containsExactly(1);
    }

    @Test
    void aTokenIsRenewedBeforeItExpiresAndOutlastsAFailingEndpoint() throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            requests.add(exchange.getRequestHeaders().getFirst("Authorization") + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            boolean granted = requests.size() <= 2;
            byte[] body = (granted ? "{\"access_token\": \"t\\/" + requests.size() + "\", \"expires_in\": 100}"
                    : "{\"error\":\"invalid_client\",\"error_description\":\"hush\"}").getBytes(UTF_8);
            exchange.sendResponseHeaders(granted ? 200 : 400, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            TokenEndpoint endpoint = new TokenEndpoint(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/token"),
                    Map.of(SaslKeys.CLIENT_ID, "id", SaslKeys.CLIENT_SECRET, "hush", SaslKeys.SCOPE, "a b"), () -> TimeUnit.SECONDS.toNanos(second));
            assertThat(endpoint.token()).isEqualTo("t/1");
            second = 74;
            assertThat(endpoint.token()).isEqualTo("t/1");
            assertThat(requests).containsExactly("Basic aWQ6aHVzaA== grant_type=client_credentials&scope=a+b");
            second = 75;
            assertThat(endpoint.token()).isEqualTo("t/2");
            second = 174;
            assertThat(endpoint.token()).isEqualTo("t/2");
            second = 175;
            assertThatThrownBy(endpoint::token).hasMessageContaining("HTTP 400, invalid_client").hasMessageNotContaining("hush");
        } finally {
            server.stop(0);
        }
    }
}
