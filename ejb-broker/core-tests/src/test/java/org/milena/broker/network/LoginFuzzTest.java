package org.milena.broker.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.handler.member.MembershipHandshake;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.tls.InterBrokerAcceptor;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.TokenIssuer;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * Sends mutations of everything that is parsed before a login to a broker of this JVM. No connection may hang, log a stack trace or allocate by an
 * announced size, and a client that has logged in is served after each one.
 */
@SecondTier
class LoginFuzzTest {

    private static final int CASES = Seeds.isLongRun() ? 400 : 40;
    /** Far below what a trusted length field would take, and above the loading of classes. */
    private static final long MAX_ALLOCATED_BYTES = 64 << 20;
    private static final String SECRET = "inline-secret";
    private static final TokenIssuer ISSUER = new TokenIssuer("key");
    private static final Logger BROKER_LOG = Logger.getLogger("");
    private static final List<String> BAD_LINES = new CopyOnWriteArrayList<>();
    private static final Handler LOG_CHECK = new Handler() {
        @Override
        public void publish(LogRecord record) {
            String line = new SimpleFormatter().formatMessage(record);
            if (record.getThrown() != null || record.getLevel() == Level.SEVERE || line.contains(SECRET) || line.contains("could not check")) {
                BAD_LINES.add(line + ": " + record.getThrown());
            }
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    };

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;
    private static WireClient bystander;
    private static String jwt;

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> config = ISSUER.brokerConfig(dir.resolve("jwks.json"));
        config.putAll(Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0,SASL_SSL://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI",
                "sasl.jaas.config", "PlainLoginModule required user_alice=\"" + SECRET + "\";",
                "milena.kerberos.principal", KerberosSamples.PRINCIPAL,
                "milena.kerberos.keytab", Files.write(dir.resolve("keytab"), KerberosSamples.keytab()).toString(),
                "ssl.keystore.type", "PEM", "ssl.keystore.location",
                CertificateAuthority.writePemKeystore(new CertificateAuthority().issue("CN=broker"), dir.resolve("broker.pem")).toString(),
                "connection.failed.authentication.delay.ms", "0", "milena.authentication.timeout.ms", "600000"));
        broker = EmbeddedBroker.startMember(dir.resolve("data"), new InMemoryMetadataStore(), config);
        jwt = ISSUER.token("alice");
        bystander = logIn();
        BROKER_LOG.addHandler(LOG_CHECK);
    }

    @AfterAll
    static void stop() throws IOException {
        BROKER_LOG.removeHandler(LOG_CHECK);
        broker.close();
        bystander.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"requests", "proof", "tls", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI"})
    void malformedInputHarmsNoOtherClient(String target) throws Exception {
        Random random = Seeds.random();
        BAD_LINES.clear();
        for (int i = 0; i < CASES; i++) {
            long allocated = allocatedByBroker();
            int port = broker.broker().server().addresses().get(target.equals("tls") && i % 4 > 0 ? 1 : 0).getPort();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout((int) Wait.TIMEOUT.toMillis());
                socket.setTcpNoDelay(true);
                switch (target) {
                    case "requests" -> sendFrames(socket, random, apiVersions(random), handshake(random.nextInt(2), "PLAIN"),
                            authenticate(random, "\0alice\0" + SECRET));
                    case "proof" -> sendFrames(socket, random,
                            PrivateMessages.frame(new ProveMembershipRequestData().setCaller(2).setChallenge(MembershipHandshake.newChallenge()), 1),
                            PrivateMessages.frame(new ProveMembershipRequestData().setCaller(2).setProof(new byte[32]), 2));
                    case "tls" -> socket.getOutputStream().write(mutate(clientHello(random).getBytes(ISO_8859_1), random));
                    default -> sendTokens(socket, random, target);
                }
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (EOFException | SocketException e) {
                // The broker has closed the connection.
            }
            assertThat(((MetadataResponseData) bystander.call(METADATA, 1, new MetadataRequestData())).brokers()).isNotEmpty();
            assertThat(allocatedByBroker() - allocated).as("bytes allocated in case %d", i).isLessThan(MAX_ALLOCATED_BYTES);
            assertThat(BAD_LINES).as("the log of case %d", i).isEmpty();
        }
        logIn().close();
        Server server = broker.broker().server();
        Wait.until("everything to be released", () -> server.connectionCount() == 1 && server.requestMemoryInUse() == 0);
    }

    /** Mutates one of the frames. Its size is usually corrected, so that the parsers behind the decoder are reached. */
    private static void sendFrames(Socket socket, Random random, ByteBuffer... frames) throws IOException {
        int victim = random.nextInt(frames.length);
        for (int i = 0; i < frames.length; i++) {
            byte[] frame = frames[i].array();
            if (i == victim) {
                frame = random.nextInt(5) == 0 ? mutate(frame, random) : sized(mutate(Arrays.copyOfRange(frame, 4, frame.length), random));
            }
            socket.getOutputStream().write(frame);
        }
    }

    /** Waits for each response, so that every token is evaluated before the connection ends. */
    private static void sendTokens(Socket socket, Random random, String mechanism) throws IOException {
        boolean bare = random.nextInt(4) == 0;
        DataInputStream in = new DataInputStream(socket.getInputStream());
        socket.getOutputStream().write(handshake(bare ? 0 : 1, mechanism).array());
        String response = new String(in.readNBytes(in.readInt()), ISO_8859_1);
        int victim = random.nextInt(mechanism.startsWith("SCRAM") ? 2 : 1);
        for (int step = 0; step <= victim; step++) {
            String token = token(mechanism, step, response, random);
            token = step == victim ? mutate(token, random) : token;
            socket.getOutputStream().write(bare ? sized(token.getBytes(ISO_8859_1)) : authenticate(random, token).array());
            response = new String(in.readNBytes(in.readInt()), ISO_8859_1);
        }
    }

    private static String token(String mechanism, int step, String response, Random random) {
        return switch (mechanism) {
            case "PLAIN" -> "alice\0alice\0" + SECRET;
            case "OAUTHBEARER" -> "n,a=alice,\1key=value\1auth=Bearer " + (random.nextBoolean() ? jwt : withMutatedHeader(random)) + "\1\1";
            case "GSSAPI" -> new String(KerberosSamples.initialToken(), ISO_8859_1);
            default -> step == 0 ? "n,a=anna,n=anna,r=nonce,extension=1"
                    : "c=bixhPWFubmEs," + response.replaceFirst("(?s).*?(r=nonce[^,]*),.*", "$1") + ",p="
                            + Base64.getEncoder().encodeToString(new byte[mechanism.endsWith("256") ? 32 : 64]);
        };
    }

    private static String withMutatedHeader(Random random) {
        String header = mutate("{\"alg\":\"ES256\",\"kid\":\"key\",\"crit\":[\"b64\"],\"b64\":true,\"x5t\":\"AA\",\"jwk\":{\"n\":1e9}}", random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(header.getBytes(ISO_8859_1)) + jwt.substring(jwt.indexOf('.'));
    }

    private static ByteBuffer apiVersions(Random random) {
        int version = random.nextInt(API_VERSIONS.latestVersion() + 1);
        return WireClient.frame(API_VERSIONS, version, 1, new ApiVersionsRequestData().setClientSoftwareName("fuzz").setClientSoftwareVersion("1"));
    }

    private static ByteBuffer handshake(int version, String mechanism) {
        return WireClient.frame(SASL_HANDSHAKE, version, 2, new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    private static ByteBuffer authenticate(Random random, String token) {
        return WireClient.frame(SASL_AUTHENTICATE, random.nextInt(3), 3, new SaslAuthenticateRequestData().setAuthBytes(token.getBytes(ISO_8859_1)));
    }

    /** A client's or a broker's. */
    private static String clientHello(Random random) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine(random.nextBoolean() ? "client.test" : InterBrokerAcceptor.SERVER_NAME, 0);
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return ISO_8859_1.decode(hello.flip()).toString();
    }

    private static byte[] mutate(byte[] bytes, Random random) {
        return mutate(new String(bytes, ISO_8859_1), random).getBytes(ISO_8859_1);
    }

    /** @param bytes one byte per character */
    private static String mutate(String bytes, Random random) {
        List<String> hostile = List.of("\u007f\u00ff\u00ff\u00f0", "\u00ff\u00ff\u00ff\u00ff", "\u00f0\u00ff\u00ff\u00ff\u0007",
                "\u0084\u007f\u00ff\u00ff\u00f0", "\u0010\0\0\0", "\0", "\1", ",", "=", "\n", "[", "\u0030\u0080");
        StringBuilder text = new StringBuilder(bytes);
        for (int mutations = 1 + random.nextInt(2); mutations > 0 && !text.isEmpty(); mutations--) {
            int at = random.nextInt(text.length());
            int end = Math.min(text.length(), at + 1 + random.nextInt(8));
            String value = hostile.get(random.nextInt(hostile.size()));
            switch (random.nextInt(7)) {
                case 0 -> text.setCharAt(at, (char) random.nextInt(256));
                case 1 -> text.setCharAt(at, (char) (text.charAt(at) ^ 1 << random.nextInt(8)));
                case 2 -> text.setLength(at);
                case 3 -> text.delete(at, end);
                case 4 -> text.insert(at, (random.nextBoolean() ? value : text.substring(at, end)).repeat(1 << random.nextInt(15)));
                default -> text.replace(at, at + value.length(), value);
            }
        }
        return text.toString();
    }

    private static byte[] sized(byte[] bytes) {
        return ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array();
    }

    private static WireClient logIn() throws IOException {
        WireClient client = new WireClient(broker.port()).patience((int) Wait.TIMEOUT.toMillis());
        client.call(SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
        assertThat(((SaslAuthenticateResponseData) client.call(SASL_AUTHENTICATE, 2,
                new SaslAuthenticateRequestData().setAuthBytes(TokenIssuer.initialResponse(jwt)))).errorCode()).isZero();
        return client;
    }

    /** The heap that the broker's live threads have allocated so far. */
    private static long allocatedByBroker() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(info -> info != null && info.getThreadName().startsWith("milena"))
                .mapToLong(info -> Math.max(0, threads.getThreadAllocatedBytes(info.getThreadId()))).sum();
    }
}
