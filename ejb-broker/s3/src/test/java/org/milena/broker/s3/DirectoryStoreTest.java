package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.s3.Stores.failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectMissingException;

/** The contract and the housekeeping of the {@code file:} store. */
class DirectoryStoreTest extends ObjectStoreContract {

    @TempDir
    private Path root;

    @Override
    Map<String, String> newStore() {
        return Map.of(ObjectStoreKeys.URL, "file:" + root);
    }

    @Test
    void aMissingRootIsNotAnEmptyBucket() throws IOException {
        Files.delete(root);
        assertThat(List.of(store.create("a/b", SMALL), store.read("a/b"), store.read("a/b", 0, 1), store.list("a/", 1), store.delete(List.of("a/b"))))
                .allSatisfy(call -> assertThat(failure(call)).isNotInstanceOf(ObjectMissingException.class)
                        .hasMessageContaining(root + " does not exist"));
        assertThat(root).doesNotExist();
    }

    @Test
    void onlyStaleTemporaryFilesAreDeleted() throws IOException {
        Path temporary = Files.createDirectory(root.resolve(".tmp"));
        Files.setLastModifiedTime(Files.createFile(temporary.resolve("stale")), FileTime.fromMillis(0));
        Files.createFile(temporary.resolve("in-progress"));
        store.create("a/b", SMALL).join();
        failure(store.create("a/c", Stores.segment(2, () -> Stores.repeated(1, true))));
        assertThat(temporary.toFile().list()).containsExactly("in-progress");
    }

    /** The broker lists a deleted topic until it has no keys, and goes on writing the object that shows who owns the store. */
    @Test
    void aCrashLeavesNothingOfADeletedTopic() throws IOException {
        store.create("c/owner/1", SMALL).join();
        store.create("c/0/topic/0/segment", SMALL).join();
        Files.createDirectories(root.resolve("c/0/topic/1/manifest")); // A process has died before it could link or remove a file.
        Files.setLastModifiedTime(Files.createFile(root.resolve(".tmp/upload")), FileTime.fromMillis(0));

        store.delete(store.list("c/0/topic/", 10).join()).join();
        assertThat(store.list("c/0/topic/", 10).join()).isEmpty();
        assertThat(root.resolve("c/0/topic")).doesNotExist();
        store.create("c/owner/2", SMALL).join();
        assertThat(root.resolve(".tmp")).isEmptyDirectory();
    }

    @Test
    void emptiedDirectoriesAreRemovedWithoutFailingACreator() {
        IntStream.range(0, 4).mapToObj(thread -> CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 25; i++) {
                String key = "a/b/c/" + thread;
                assertThat(store.create(key, SMALL).join()).isTrue();
                assertThat(store.list("a/", 10).join()).contains(key);
                store.delete(List.of(key)).join();
            }
        }, task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
        assertThat(root.toFile().list()).containsExactly(".tmp");
    }
}
