package org.milena.tests.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.CheapJvm;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.FileTrees;

/** A restore on a user's own application server, with the unpacked EAR as the manual describes it. */
@LongRun
@Order(Servers.REPLACES_EAR)
class RestoreIT {

    private static final String TOPIC = "restored";
    private static final int RECORDS = 20;

    @TempDir
    Path directory;
    private AppServer server;

    @Test
    void recordsAndTheLoginOutliveTheDataDirectory() throws Exception {
        server = Servers.emptyWithoutPassword();
        server.config().putAll(Map.of("milena.remote.url", "file:" + Files.createDirectory(directory.resolve("bucket")),
                "milena.backup.interval.ms", "500"));
        server.deploy(AppServer.ear());
        Topics topics = new Topics(server.bootstrap());
        topics.create(TOPIC);
        topics.produce(TOPIC, RECORDS);
        String password = Files.readString(server.data().resolve("admin-password")).strip();
        unpackEar();
        server.await("a recovery point", () -> backupStatus(password).contains("\"current\""));
        assertThat(tool("promote", "--planned")).anyMatch(line -> line.contains("nothing was lost"));

        server.undeploy(AppServer.EAR_NAME);
        byte[] configs = Files.readAllBytes(server.data().resolve("milena.properties"));
        FileTrees.delete(server.data());
        Files.write(Files.createDirectories(server.data()).resolve("milena.properties"), configs);
        assertThat(tool("restore")).anyMatch(line -> line.startsWith("Node 1 is restored"));
        server.deploy(AppServer.ear());

        assertThat(topics.read(TOPIC)).containsExactlyInAnyOrderElementsOf(Topics.values(RECORDS));
        assertThat(backupStatus(password)).contains("restoredFrom");
        assertThat(server.data().resolve("admin-password")).doesNotExist();
        Servers.SHARED.empty();
    }

    private void unpackEar() throws Exception {
        try (FileSystem ear = FileSystems.newFileSystem(AppServer.ear()); Stream<Path> files = Files.walk(ear.getPath(""))) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                Path copy = directory.resolve("milena-ear").resolve(jar.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(jar, copy);
            }
        }
    }

    private List<String> tool(String... arguments) {
        Path ear = directory.resolve("milena-ear");
        List<String> command = new ArrayList<>(CheapJvm.command("-Xmx512m", "-Dmilena.data.dir=" + server.data(), "-cp",
                ear + "/milena-ejb-broker.jar:" + ear + "/lib/*", "org.milena.broker.ejb.RecoveryTool"));
        command.addAll(List.of(arguments));
        try (ExternalProcess process = ExternalProcess.start(command, Map.of())) {
            return process.awaitSuccess(Wait.TIMEOUT);
        }
    }

    private String backupStatus(String password) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.url() + "/milena/api/v1/backup")).version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8))).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
