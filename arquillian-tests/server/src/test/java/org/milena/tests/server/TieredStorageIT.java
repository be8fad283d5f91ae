package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.LongRun;
import org.milena.testing.process.S3Server;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.Console;
import org.milena.tests.console.DisplacedPages;

/**
 * The AWS SDK links and runs in the EAR on both servers, and leaves no thread behind. In CI, the acceptance test covers WildFly. Both servers also
 * stream an export of displaced records.
 */
@LongRun
@Order(Servers.REPLACES_EAR)
class TieredStorageIT {

    private static final String TOPIC = "tiered";
    private static final int BATCH = 10;

    @Test
    void recordsAreReadFromS3AfterARedeployment(@TempDir Path directory) throws Exception {
        try (S3Server bucket = S3Server.s3Proxy(directory)) {
            AppServer server = Servers.emptyWithoutPassword();
            server.config().putAll(bucket.brokerConfigs("server"));
            server.config().putAll(Map.of("remote.log.manager.task.interval.ms", "500", "log.retention.check.interval.ms", "500"));
            server.deploy(AppServer.ear());
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)
                        .configs(Map.of("remote.storage.enable", "true", "segment.ms", "1", "local.retention.ms", "1")))).all().get();
            }
            Topics topics = new Topics(server.bootstrap());
            List<String> produced = new ArrayList<>();
            Path firstSegment = server.data().resolve("logs").resolve(TOPIC + "-0").resolve("0".repeat(20) + ".log");
            server.await("the deletion of the first local segment", () -> {
                topics.produce(TOPIC, BATCH);
                produced.addAll(Topics.values(BATCH));
                return Files.notExists(firstSegment) && Files.exists(firstSegment.getParent());
            });

            server.undeploy(AppServer.EAR_NAME);
            server.await("the end of the store's threads", () -> !server.jcmd("Thread.print").matches("(?s).*\"(milena-remote|sdk-).*"));
            server.deploy(AppServer.ear());

            assertThat(topics.read(TOPIC)).isEqualTo(produced);
            assertThat(server.log()).noneMatch(line -> line.contains(S3Server.ACCESS_KEY_ID) || line.contains(S3Server.SECRET_ACCESS_KEY));
            Servers.SHARED.empty();
        }
    }

    @Test
    void displacedRecordsAreListedExportedAndDiscarded() throws Exception {
        Console.requireChromium();
        AppServer server = Servers.SHARED.empty();
        server.config().put("remote.log.manager.task.interval.ms", "500");
        server.deploy(AppServer.ear());
        try (Console console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD)) {
            new DisplacedPages(console).areListedExportedAndDiscarded(Servers.bucket(server));
        }
        Servers.SHARED.empty();
    }
}
