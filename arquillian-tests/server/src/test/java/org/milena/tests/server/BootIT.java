package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.milena.testing.LongRun;
import org.milena.testing.process.Jdks;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.WildFly;

/** The EAR on a server with the distribution's configuration: deployment, restart, and the newest JDK. */
class BootIT {

    @Test
    @LongRun
    void deploysHotStartsAtBootWithACleanLogAndKeepsItsData() throws Exception {
        try (AppServer server = AppServer.underTest("boot")) {
            Topics topics = new Topics(server.bootstrap());
            server.jvmOptions().addAll(List.of("-Dmilena.web.context.root=/events", "-XX:+BytecodeVerificationRemote"));
            server.start();
            server.deploy(AppServer.ear());
            topics.create("kept");
            topics.produce("kept", 10);
            server.awaitLog("Welcome to Milena.");
            assertThat(server.log()).anyMatch(line -> line.contains("Milena is ready: listening on [PLAINTEXT://" + server.bootstrap() + "]"));
            assertThat(server.log()).as("every phase of the start").anyMatch(line -> line.matches(" *Started in: +\\d+ ms \\(.*configuration .*, listener .*"));
            assertThat(server.problems(server.log())).as("warnings and stack traces of the deployment").isEmpty();
            assertThat(server.get("/events/health").statusCode()).isEqualTo(200);
            assertThat(server.get("/milena/health").statusCode()).as("the default context root").isEqualTo(404);
            server.stop();
            server.start();
            assertThat(topics.names()).containsExactly("kept");
            assertThat(topics.read("kept")).containsExactlyInAnyOrderElementsOf(Topics.values(10));
            server.await("the web pages, which start after the broker", () -> server.get("/events/health").statusCode() == 200);
            assertThat(server.problems(server.log())).as("warnings and stack traces of the second start").isEmpty();
        }
    }

    /** Without it WildFly reads every class of a library for annotations: half of the start. */
    @Test
    void everyLibraryHasAnAnnotationIndexOrBeans() throws IOException {
        assertIndexed(AppServer.ear(), "lib/.*\\.jar");
        assertIndexed(Path.of(System.getProperty("milena.test.rar")), ".*\\.jar");
    }

    private static void assertIndexed(Path archive, String pattern) throws IOException {
        List<String> bare = new ArrayList<>();
        int libraries = 0;
        try (ZipFile ear = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : ear.stream().filter(e -> e.getName().matches(pattern)).toList()) {
                libraries++;
                Set<String> files = new HashSet<>();
                try (ZipInputStream jar = new ZipInputStream(ear.getInputStream(entry))) {
                    for (ZipEntry file = jar.getNextEntry(); file != null; file = jar.getNextEntry()) {
                        files.add(file.getName());
                    }
                }
                if (!files.contains("META-INF/jandex.idx") && !files.contains("META-INF/beans.xml")) {
                    bare.add(entry.getName());
                }
            }
        }
        assertThat(libraries).isGreaterThan(2);
        assertThat(bare).isEmpty();
    }

    @Test
    @EnabledIfSystemProperty(named = "milena.test.server", matches = "wildfly", disabledReason = "it is WildFly that has a full configuration")
    @LongRun
    void theSameEarServesOnJdk25InTheFullConfiguration() throws Exception {
        Optional<Path> jdk = Jdks.jdk25();
        Assumptions.assumeTrue(jdk.isPresent(), "SKIPPED: no JDK 25 found; set JDK25_HOME");
        try (WildFly server = (WildFly) AppServer.underTest("jdk-25")) {
            server.useFullProfile();
            server.javaHome(jdk.orElseThrow());
            server.deployAtBoot(AppServer.ear());
            server.start();
            Topics topics = new Topics(server.bootstrap());
            topics.create("full");
            topics.produce("full", 100);
            assertThat(topics.read("full")).containsExactlyInAnyOrderElementsOf(Topics.values(100));
        }
    }
}
