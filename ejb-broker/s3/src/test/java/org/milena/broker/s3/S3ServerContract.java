package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.s3.Stores.failure;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.testing.process.S3Server;

/** The contract on a real S3 server, and the mistakes that only such a server detects. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class S3ServerContract extends ObjectStoreContract {

    private S3Server server;

    abstract S3Server start(Path directory) throws IOException;

    @BeforeAll
    void startServer(@TempDir Path directory) throws IOException {
        server = start(directory);
        prepare(server);
    }

    void prepare(S3Server started) throws IOException {
        // One bucket and its owner are enough for the contract.
    }

    @AfterAll
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    Map<String, String> newStore() {
        return server.brokerConfigs("some/prefix=" + UUID.randomUUID());
    }

    @Test
    void theServerDiscardsAnUploadThatDiffersFromItsChecksum() {
        AtomicInteger opened = new AtomicInteger();
        assertThat(failure(store.create("p/a", Stores.segment(1, () -> new ByteArrayInputStream(new byte[] {(byte) opened.incrementAndGet()})))))
                .hasMessageContaining("damaged");
        assertThat(store.list("p/", 1).join()).isEmpty();
    }

    @Test
    void aMissingBucketIsNotAnEmptyOne() {
        ObjectStore other = Stores.open(resources, server.brokerConfigs("p"), ObjectStoreKeys.URL, "s3://no-such-bucket");
        assertThat(List.of(other.read("a/b"), other.read("a/b", 0, 1), other.list("a/", 1))).allSatisfy(call -> assertThat(failure(call))
                .isNotInstanceOf(ObjectMissingException.class).hasMessageContaining("The bucket no-such-bucket does not exist"));
    }

    @Test
    void aWrongCredentialIsNamedButNotShown() {
        for (String key : List.of(ObjectStoreKeys.ACCESS_KEY_ID, ObjectStoreKeys.SECRET_ACCESS_KEY)) {
            ObjectStore other = Stores.open(resources, configs, key, "MISTYPED");
            assertThat(List.of(other.read("a/b"), other.create("a/b", Stores.segment(8 << 20)))).allSatisfy(call -> assertThat(failure(call))
                    .hasMessageContaining(key).hasMessageNotContainingAny("MISTYPED", S3Server.ACCESS_KEY_ID, S3Server.SECRET_ACCESS_KEY));
        }
    }
}
