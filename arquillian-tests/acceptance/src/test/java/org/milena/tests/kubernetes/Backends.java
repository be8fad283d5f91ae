package org.milena.tests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.testing.CheapJvm;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.S3Server;

/** PostgreSQL and S3Proxy. The usual fixtures listen on the test's own loopback address, which no pod can reach. */
final class Backends {

    static final String DATABASE_URL = "jdbc:postgresql://" + Network.GATEWAY + "/postgres";
    static final String DATABASE_USER = "milena";
    static final String S3_ENDPOINT = "http://" + Network.GATEWAY + ":9000";
    private static final String BUCKET = S3_ENDPOINT + "/my-bucket";

    private final ControlPlane kubernetes;

    Backends(ControlPlane kubernetes) {
        this.kubernetes = kubernetes;
    }

    void startDatabase(Path passwordFile) throws IOException {
        Path bin;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            bin = versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
        kubernetes.run("install", "--directory", "--owner=postgres", "postgresql").ok();
        List<String> asOwner = List.of("unshare", "--ipc", "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups");
        kubernetes.run(Commands.concat(asOwner, bin.resolve("initdb").toString(), "-D", "postgresql", "-U", DATABASE_USER, "-A", "scram-sha-256",
                "--pwfile", passwordFile.toString(), "-E", "UTF8", "--no-sync"), "").ok();
        Files.writeString(kubernetes.directory().resolve("postgresql/pg_hba.conf"), "host all all samenet scram-sha-256\n");
        ExternalProcess server = kubernetes.start(Commands.concat(asOwner, bin.resolve("postgres").toString(), "-D", "postgresql", "-h",
                Network.GATEWAY, "-k", "", "-F", "-c", "dynamic_shared_memory_type=mmap").toArray(String[]::new));
        server.await("PostgreSQL", ExternalProcess.PATIENCE,
                lines -> kubernetes.run(bin.resolve("pg_isready").toString(), "-h", Network.GATEWAY).code() == 0);
    }

    void startBucket() throws IOException {
        Path config = Files.write(kubernetes.directory().resolve("s3proxy.properties"), List.of("s3proxy.endpoint=" + S3_ENDPOINT,
                "s3proxy.authorization=aws-v2-or-v4", "s3proxy.identity=" + S3Server.ACCESS_KEY_ID,
                "s3proxy.credential=" + S3Server.SECRET_ACCESS_KEY, "jclouds.provider=transient",
                "jclouds.identity=unused", "jclouds.credential=unused"));
        Path jar = Commands.CHECKOUT.resolve("arquillian-tests/support/target/s3proxy.jar");
        kubernetes.start(CheapJvm.command("-jar", jar.toString(), "--properties", config.toString()).toArray(String[]::new))
                .await("S3Proxy", ExternalProcess.PATIENCE, lines -> s3("PUT", BUCKET).code() == 0);
    }

    boolean bucketContains(String text) {
        return Pattern.compile("<Key>(.*?)</Key>").matcher(s3("GET", BUCKET).ok()).results()
                .anyMatch(key -> s3("GET", BUCKET + "/" + key.group(1)).out().contains(text));
    }

    private Commands.Result s3(String method, String url) {
        return kubernetes.run(List.of("curl", "-sS", "--fail-with-body", "--request", method, "--aws-sigv4", "aws:amz:us-east-1:s3", "--header",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD", "--config", "-", url),
                "user = " + S3Server.ACCESS_KEY_ID + ":" + S3Server.SECRET_ACCESS_KEY);
    }
}
