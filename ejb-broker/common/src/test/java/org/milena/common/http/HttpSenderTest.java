package org.milena.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** The sender's rules, against a scripted server on loopback. */
class HttpSenderTest {

    private static final HttpLimits LONG = new HttpLimits(Wait.TIMEOUT, Wait.TIMEOUT, 1 << 20);
    private static final HttpLimits SHORT = new HttpLimits(Duration.ofMillis(100), Duration.ofMillis(100), 1 << 20);
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final CertificateAuthority AUTHORITY = new CertificateAuthority();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private ServerSocket server;
    private String address;
    private volatile Script script = socket -> respond(socket, OK);

    /** What the server does with a connection, which then stays open. */
    private interface Script {
        void run(Socket socket) throws Exception;
    }

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        address = "127.0.0.1:" + server.getLocalPort();
        threads.submit(() -> {
            while (true) {
                Socket socket = server.accept();
                connections.add(socket);
                threads.submit(() -> {
                    script.run(socket);
                    return null;
                });
            }
        });
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        threads.shutdownNow();
        for (Socket socket : connections) {
            socket.close();
        }
    }

    @Test
    void sendsAnyMethodReturnsTheBodyOfAnErrorAndCloses() throws IOException {
        script = socket -> respond(socket, "HTTP/1.1 401 No\r\nWWW-Authenticate: Basic\r\nContent-Length: 2\r\n\r\né");
        HttpRequest request = new HttpRequest("PATCH", "http://kim:secret@" + address + "/a%2Fb/é?c=d#e").body("text/plain", "하늘");
        assertThat(HttpSender.send(request, LONG)).isEqualTo(new HttpResponse(401, null, "é"));
        assertThat(requests).singleElement().asString().startsWith("PATCH /a%2Fb/%C3%A9?c=d HTTP/1.1\r\nHost: " + address + "\r\n")
                .endsWith("\r\n\r\n하늘").doesNotContain("Authorization");
        assertThat(connections.get(0).getInputStream().read()).isNegative();
    }

    @Test
    void neitherFollowsARedirectNorRepeatsARequest() throws IOException {
        script = socket -> respond(socket, "HTTP/1.1 307 Moved\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n");
        assertThat(HttpSender.send(request("GET", "http"), LONG).status()).isEqualTo(307);
        script = socket -> respond(socket, "").close();
        assertThatIOException().isThrownBy(() -> HttpSender.send(request("POST", "http"), LONG));
        assertThat(requests).hasSize(2);
    }

    @Test
    void checksUrlsAndHeadersWithoutQuotingThem() throws IOException {
        for (String url : List.of("secret:8081", "/secret", "file:/secret", "http:///secret", "http://a/ secret", "http://secret:70000")) {
            assertThatIOException().as(url).isThrownBy(() -> Target.parse(url)).withMessageNotContaining("secret").withNoCause();
        }
        assertThat(Target.parse("HTTPS://schema_registry?a")).extracting(Target::host, Target::port, Target::pathAndQuery)
                .containsExactly("schema_registry", 443, "/?a");
        assertThat(Target.parse("http://[::1]:81").host()).isEqualTo("::1");
        assertThatIOException().isThrownBy(() -> request("GET", "http").header("Authorization", "secret\n")).withMessageNotContaining("secret");
    }

    @Test
    void aServerThatNeitherReadsNorWritesTimesOut() throws IOException {
        script = socket -> { };
        HttpRequest large = request("POST", "http").body("text/plain", "a".repeat(16 << 20));
        for (HttpRequest request : List.of(request("GET", "http"), request("GET", "https"), large)) {
            assertThatIOException().isThrownBy(() -> HttpSender.send(request, SHORT)).withMessageContaining("timed out");
        }
    }

    @Test
    void aResponseThatNeverEndsTimesOut() {
        script = socket -> {
            respond(socket, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
            byte[] chunk = ("1;" + "x".repeat(10_000) + "\r\na\r\n").getBytes(UTF_8);
            while (true) {
                socket.getOutputStream().write(chunk);
            }
        };
        assertThatIOException().isThrownBy(() -> HttpSender.send(request("GET", "http"), SHORT)).withMessageContaining("timed out");
    }

    @Test
    void anInterruptEndsTheWait() {
        Thread caller = Thread.currentThread();
        script = socket -> caller.interrupt();
        assertThatIOException().isThrownBy(() -> HttpSender.send(request("GET", "http"), LONG)).isNotInstanceOf(SocketTimeoutException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aCertificateNeedsATrustedIssuerAndTheHostNameOrAPin() throws Exception {
        X509Bundle named = AUTHORITY.issue("CN=named");
        X509Bundle misnamed = AUTHORITY.issue("CN=other", builder -> builder.addSanDnsName("other.example"));
        script = socket -> respond(secure(socket, named), OK);
        assertRefused(null);
        assertRefused(ServerTrust.pinned(misnamed.getCertificate()::equals));
        assertRefused(ServerTrust.pinnedOrDefault(misnamed.getCertificatePEM()));
        script = socket -> respond(secure(socket, misnamed), OK);
        assertRefused(trustingTheAuthority());
        assertThat(requests).isEmpty();
        SSLContext pinned = ServerTrust.pinnedOrDefault(misnamed.getCertificatePEM());
        assertThat(HttpSender.send(request("GET", "https").tls(pinned), LONG).body()).isEqualTo("ok");
        HttpRequest anyName = request("GET", "https").tls(trustingTheAuthority()).tlsOptions(parameters -> {
            parameters.setEndpointIdentificationAlgorithm("");
            return parameters;
        });
        assertThat(HttpSender.sendDirect(anyName, LONG).body()).isEqualTo("ok");
    }

    @Test
    void aProxyGetsTheWholeUrlOfHttpButOnlyTheAddressOfHttps() throws Exception {
        InetSocketAddress unused = new InetSocketAddress("127.0.0.1", Ports.reserve());
        List<Proxy> proxies = List.of(new Proxy(Proxy.Type.HTTP, unused), new Proxy(Proxy.Type.HTTP, server.getLocalSocketAddress()));
        address = "localhost:" + unused.getPort();
        HttpSender.send(request("GET", "http"), LONG, proxies);
        script = socket -> respond(secure(respond(socket, "HTTP/1.0 200 Connected\r\n\r\n"), AUTHORITY.issue("CN=named")), OK);
        assertThat(HttpSender.send(request("GET", "https").tls(trustingTheAuthority()), LONG, proxies).body()).isEqualTo("ok");
        assertThat(requests.get(0)).startsWith("GET http://" + address + "/path ");
        assertThat(requests.get(1)).startsWith("CONNECT " + address + " ").doesNotContain("secret");
        assertThat(requests.get(2)).startsWith("GET /path ").contains("Authorization: secret");
        script = socket -> respond(socket, "HTTP/1.1 407 Login\r\n\r\n");
        assertThatIOException().isThrownBy(() -> HttpSender.send(request("GET", "https"), LONG, proxies)).withMessageContaining("HTTP 407");
    }

    @Test
    void aPoolReusesConnectionsOnlyForGetAndReplacesAClosedOne() throws Exception {
        X509Bundle certificate = AUTHORITY.issue("CN=named");
        SSLContext tls = trustingTheAuthority();
        script = socket -> respond(respond(secure(socket, certificate), OK), OK).close();
        try (DirectConnectionPool pool = new DirectConnectionPool()) {
            for (int i = 0; i < 3; i++) {
                assertThat(pool.send(request("GET", "https").tls(tls), LONG).body()).isEqualTo("ok");
            }
            assertThat(connections).hasSize(2);
            pool.send(request("POST", "https").tls(tls), LONG);
            assertThat(connections).hasSize(3);
            assertThatThrownBy(() -> pool.send(request("GET", "https"), LONG)).as("with other trust").isInstanceOf(SSLHandshakeException.class);
        }
    }

    private void assertRefused(SSLContext tls) {
        assertThatThrownBy(() -> HttpSender.send(request("GET", "https").tls(tls), LONG)).isInstanceOf(SSLHandshakeException.class);
    }

    private HttpRequest request(String method, String scheme) throws IOException {
        return new HttpRequest(method, scheme + "://" + address + "/path").header("Authorization", "secret");
    }

    private static SSLContext trustingTheAuthority() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, AUTHORITY.root().toTrustManagerFactory().getTrustManagers(), null);
        return context;
    }

    private static Socket secure(Socket socket, X509Bundle certificate) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(certificate.toKeyManagerFactory().getKeyManagers(), null, null);
        return context.getSocketFactory().createSocket(socket, null, true);
    }

    /** Records one request, and writes the response. */
    private Socket respond(Socket socket, String response) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(head);
        requests.add(head + new String(in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), UTF_8));
        socket.getOutputStream().write(response.getBytes(UTF_8));
        return socket;
    }
}
