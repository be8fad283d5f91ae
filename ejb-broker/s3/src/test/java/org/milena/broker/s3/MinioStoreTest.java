package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.s3.Stores.failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.testing.LongRun;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.S3Server;

/** The S3 store on MinIO, with versioning, SSE-KMS, and the policy and the lifecycle rules of the manual. */
@LongRun
class MinioStoreTest extends S3ServerContract {

    private static final Path MANUAL = Path.of("../../docs/operate/tiered-storage.md");
    private static final Pattern JSON_BLOCK = Pattern.compile("```json(.*?)```", Pattern.DOTALL);
    private static final String KMS_STATEMENT = ",\\s*\\{[^{}]*kms:[^{}]*}";
    private static final String USER = "the-broker";
    private static final String SECRET = "secret-of-the-broker";

    private Path tool;
    private Path home;
    private String rootUrl;

    @Override
    S3Server start(Path directory) {
        tool = S3Server.program("mc");
        home = directory;
        return S3Server.minio(directory);
    }

    @Override
    void prepare(S3Server server) throws IOException {
        rootUrl = "http://" + S3Server.ACCESS_KEY_ID + ":" + S3Server.SECRET_ACCESS_KEY + "@127.0.0.1:" + server.port();
        List<String> blocks = JSON_BLOCK.matcher(Files.readString(MANUAL)).results().map(block -> block.group(1)).toList();
        Path policy = Files.writeString(home.resolve("policy.json"), blocks.get(0).replaceFirst(KMS_STATEMENT, ""));
        mc("", "mb", "--with-versioning", "minio/my-bucket");
        mc("", "admin", "policy", "create", "minio", "milena", policy.toString());
        mc("", "admin", "user", "add", "minio", USER, SECRET);
        mc("", "admin", "policy", "attach", "minio", "milena", "--user", USER);
        mc(blocks.get(1), "ilm", "rule", "import", "minio/my-bucket");
    }

    private String mc(String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(tool.toString(), "--config-dir", home.resolve("mc").toString(), "--json"));
        command.addAll(List.of(arguments));
        try (ExternalProcess mc = ExternalProcess.start(command, Map.of("MC_HOST_minio", rootUrl))) {
            mc.write(input.lines().toList());
            mc.closeInput();
            return String.join("\n", mc.awaitSuccess(ExternalProcess.PATIENCE));
        }
    }

    @Override
    Map<String, String> newStore() {
        Map<String, String> restricted = new HashMap<>(super.newStore());
        restricted.putAll(Map.of(ObjectStoreKeys.URL, "s3://my-bucket/milena/" + UUID.randomUUID(), ObjectStoreKeys.ACCESS_KEY_ID, USER,
                ObjectStoreKeys.SECRET_ACCESS_KEY, SECRET, ObjectStoreKeys.KMS_KEY_ID, S3Server.KMS_KEY_ID));
        return restricted;
    }

    @Test
    void theRulesExpireMarkersAndNoCurrentObject() {
        Stores.open(resources, configs, ObjectStoreKeys.URL, "s3://my-bucket/milena").create("CLUSTER_ID/owner/1", SMALL).join();
        assertThat(mc("", "ilm", "rule", "export", "minio/my-bucket")).contains("\"ExpiredObjectDeleteMarker\":true", "\"NoncurrentDays\":30");
        assertThat(mc("", "stat", "minio/my-bucket/milena/CLUSTER_ID/owner/1")).contains(S3Server.KMS_KEY_ID).doesNotContain("expirationRuleID");
    }

    @Test
    void aDeniedRequestIsNeitherASuccessNorAMissingObject() {
        ObjectStore outside = Stores.open(resources, configs, ObjectStoreKeys.URL, "s3://my-bucket/other");
        assertThat(List.of(outside.create("a/b", SMALL), outside.read("a/b", 0, 1), outside.delete(List.of("a/b")))).allSatisfy(call ->
                assertThat(failure(call)).isNotInstanceOf(ObjectMissingException.class).hasMessageContaining("AccessDenied"));
    }

    @Test
    void anUnknownKmsKeyIsNamed() {
        assertThat(failure(Stores.open(resources, configs, ObjectStoreKeys.KMS_KEY_ID, "unknown").create("a/b", SMALL)))
                .hasMessageContaining(ObjectStoreKeys.KMS_KEY_ID);
    }
}
