package org.milena.testing.process;

import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.CheapJvm;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/**
 * An S3-compatible server in a process of its own, on the loopback address. It checks signatures, and has one empty bucket. {@link #freeze} makes it
 * unresponsive; to reset connections instead, put a {@code Wiretap} before its {@link #port}.
 */
public final class S3Server implements AutoCloseable {

    public static final String BUCKET = "milena-test";
    public static final String ACCESS_KEY_ID = "MILENATESTACCESSKEY1";
    public static final String SECRET_ACCESS_KEY = "secret-of-the-test-bucket";
    public static final String KMS_KEY_ID = "milena-test-key";

    private static final Path S3PROXY = Path.of("arquillian-tests", "support", "target", "s3proxy.jar");
    private static final List<String> SEAWEED_PORTS = List.of("s3.port", "s3.port.grpc", "master.port", "master.port.grpc", "volume.port",
            "volume.port.grpc", "filer.port", "filer.port.grpc");

    private final ExternalProcess process;
    private final int port;

    private S3Server(List<String> command, Map<String, String> environment, int port) {
        this.process = ExternalProcess.start(command, environment);
        this.port = port;
        try {
            Wait.until("the bucket of the S3 server", ExternalProcess.PATIENCE, this::isWritable, () -> process.describe("is not writable"));
        } catch (RuntimeException | Error e) {
            process.close();
            throw e;
        }
    }

    /** S3Proxy, which keeps its objects in its heap. */
    public static S3Server s3Proxy(Path directory) throws IOException {
        return s3Proxy(directory, Ports.reserve(), Duration.ZERO);
    }

    /**
     * @param directory receives the server's config
     * @param latency   is added to each request
     */
    public static S3Server s3Proxy(Path directory, int port, Duration latency) throws IOException {
        List<String> config = new ArrayList<>(List.of("s3proxy.endpoint=http://127.0.0.1:" + port, "s3proxy.authorization=aws-v2-or-v4",
                "s3proxy.identity=" + ACCESS_KEY_ID, "s3proxy.credential=" + SECRET_ACCESS_KEY, "jclouds.provider=transient",
                "jclouds.identity=unused", "jclouds.credential=unused"));
        if (!latency.isZero()) {
            config.add("s3proxy.latency-blobstore.*.latency=" + latency.toMillis());
        }
        Path file = Files.write(Files.createDirectories(directory).resolve("s3proxy.properties"), config);
        return new S3Server(CheapJvm.command("-XX:MaxRAMPercentage=50", "-jar", s3ProxyJar().toString(), "--properties", file.toString()),
                Map.of("LOG_LEVEL", "warn", "JETTY_LOG_LEVEL", "warn"), port);
    }

    private static Path s3ProxyJar() {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve(S3PROXY))) {
                return directory.resolve(S3PROXY);
            }
        }
        throw new IllegalStateException(S3PROXY + " is missing. Build the module arquillian-tests/support");
    }

    /** SeaweedFS, which keeps its objects in the directory. Skips the test if {@code weed} is not on the path. */
    public static S3Server seaweedFs(Path directory) throws IOException {
        Path weed = program("weed");
        Path config = Files.writeString(Files.createDirectories(directory).resolve("s3.json"), """
                {"identities": [{"name": "milena", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin"]}]}
                """.formatted(ACCESS_KEY_ID, SECRET_ACCESS_KEY));
        List<String> command = new ArrayList<>(List.of(weed.toString(), "-logtostderr", "server", "-dir=" + directory, "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=1024", "-volume.max=100", "-s3", "-s3.config=" + config,
                "-s3.port.iceberg=0"));
        int first = Ports.reserveBlock(SEAWEED_PORTS.size());
        SEAWEED_PORTS.forEach(option -> command.add("-" + option + "=" + (first + SEAWEED_PORTS.indexOf(option))));
        return new S3Server(command, Map.of(), first);
    }

    /** MinIO with one drive, and with the key {@link #KMS_KEY_ID}. Skips the test if {@code minio} is not on the path. */
    public static S3Server minio(Path directory) {
        int port = Ports.reserve();
        return new S3Server(List.of(program("minio").toString(), "server", "--address", "127.0.0.1:" + port, "--certs-dir",
                directory.resolve("certs").toString(), directory.resolve("drive").toString()),
                Map.of("MINIO_ROOT_USER", ACCESS_KEY_ID, "MINIO_ROOT_PASSWORD", SECRET_ACCESS_KEY, "MINIO_UPDATE", "off", "MINIO_BROWSER", "off",
                        "MINIO_KMS_SECRET_KEY", KMS_KEY_ID + ":" + Base64.getEncoder().encodeToString(new byte[32])), port);
    }

    /** Finds a server or its tool on the path, or skips the test. */
    public static Path program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(entry -> Path.of(entry, name)).filter(Files::isExecutable)
                .findFirst().orElseGet(() -> Assumptions.abort(name + " is not installed; .ci/long shows how to get it"));
    }

    /** SeaweedFS creates buckets some seconds before it accepts objects. */
    private boolean isWritable() throws GeneralSecurityException {
        return send("PUT", BUCKET) && send("PUT", BUCKET + "/probe") && send("DELETE", BUCKET + "/probe");
    }

    /** Signs with version 2, which needs no library. */
    private boolean send(String method, String path) throws GeneralSecurityException {
        if (!process.isAlive()) {
            throw new AssertionError(process.describe("has ended"));
        }
        String date = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US).format(ZonedDateTime.now(ZoneOffset.UTC));
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(SECRET_ACCESS_KEY.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
        byte[] signature = mac.doFinal((method + "\n\ntext/plain\n" + date + "\n/" + path).getBytes(StandardCharsets.UTF_8));
        try {
            HttpURLConnection connection = (HttpURLConnection) URI.create(endpoint() + "/" + path).toURL().openConnection();
            connection.setRequestMethod(method);
            connection.setDoOutput(method.equals("PUT")); // for a Content-Length
            connection.setReadTimeout((int) Wait.TIMEOUT.toMillis());
            connection.setRequestProperty("Content-Type", "text/plain");
            connection.setRequestProperty("Date", date);
            connection.setRequestProperty("Authorization", "AWS " + ACCESS_KEY_ID + ":" + Base64.getEncoder().encodeToString(signature));
            if (connection.getDoOutput()) {
                connection.getOutputStream().close();
            }
            int status = connection.getResponseCode();
            connection.disconnect();
            return status / 100 == 2 || status == HttpURLConnection.HTTP_CONFLICT;
        } catch (IOException notYetListening) {
            return false;
        }
    }

    public int port() {
        return port;
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** The broker configs for tiered storage below a prefix of the bucket. */
    public Map<String, String> brokerConfigs(String prefix) {
        return Map.of("remote.log.storage.system.enable", "true", "milena.remote.url", "s3://" + BUCKET + "/" + prefix,
                "milena.remote.s3.endpoint", endpoint(), "milena.remote.s3.region", "us-east-1", "milena.remote.s3.access.key.id", ACCESS_KEY_ID,
                "milena.remote.s3.secret.access.key", SECRET_ACCESS_KEY);
    }

    /** Suspends the server, which then responds to nothing until {@link #thaw}. */
    public void freeze() {
        signal("STOP");
    }

    public void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        try (ExternalProcess kill = ExternalProcess.start(List.of("sh", "-c", "kill -" + name + " " + process.pid()), Map.of())) {
            kill.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }

    @Override
    public void close() {
        process.close();
        process.awaitExit(ExternalProcess.PATIENCE);
    }
}
