package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.s3.Stores.failure;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.Resources;

/** What the Javadoc of {@link ObjectStore} promises, for every kind of store. */
abstract class ObjectStoreContract {

    static final ObjectContent SMALL = ObjectContent.of(new byte[] {1, 2, 3});

    final Resources resources = new Resources();
    Map<String, String> configs;
    ObjectStore store;

    /** The broker configs of an empty store. */
    abstract Map<String, String> newStore() throws IOException;

    /** How many calls compete for one key. */
    int contenders() {
        return 8;
    }

    @BeforeEach
    void open() throws IOException {
        configs = newStore();
        store = Stores.open(resources, configs);
    }

    @AfterEach
    void close() {
        resources.close();
    }

    @Test
    void anObjectIsNeverOverwritten() {
        assertThat(store.create("a/b/c", SMALL).join()).isTrue();
        assertThat(store.create("a/b/c", ObjectContent.of(new byte[] {9})).join()).isFalse();
        assertThat(store.create("a/b/c", Stores.segment(3 << 20)).join()).isFalse();
        assertThat(store.read("a/b/c").join()).containsExactly(1, 2, 3);
    }

    @Test
    void oneOfManyConcurrentCreatorsWins() {
        List<ObjectStore> brokers = List.of(store, Stores.open(resources, configs));
        for (int round = 0; round < 5; round++) {
            String key = "owner/" + round;
            List<CompletableFuture<Boolean>> calls = IntStream.range(0, contenders())
                    .mapToObj(i -> brokers.get(i % 2).create(key, ObjectContent.of(new byte[] {(byte) i}))).toList();
            int[] winners = IntStream.range(0, calls.size()).filter(i -> calls.get(i).join()).toArray();
            assertThat(winners).hasSize(1);
            assertThat(store.read(key).join()).containsExactly(winners[0]);
        }
    }

    @Test
    void aRangeIsReadExactlyOrNotAtAll() {
        byte[] bytes = new byte[(5 << 20) + 17];
        new Random(1).nextBytes(bytes);
        store.create("p/segment", Stores.segment(bytes.length, () -> new ByteArrayInputStream(bytes))).join();
        for (int[] range : new int[][] {{0, 1}, {13, 4 << 20}, {bytes.length - 5, 5}, {0, bytes.length}, {0, 0}, {bytes.length, 0}}) {
            assertThat(Arrays.mismatch(store.read("p/segment", range[0], range[1]).join(), Arrays.copyOfRange(bytes, range[0], range[0] + range[1])))
                    .isEqualTo(-1);
        }
        for (int[] range : new int[][] {{bytes.length - 5, 6}, {bytes.length, 1}, {bytes.length + 1, 0}, {-1, 1}, {0, -1}}) {
            assertThat(failure(store.read("p/segment", range[0], range[1]))).isNotInstanceOf(ObjectMissingException.class);
        }
    }

    @Test
    void anObjectMayBeEmpty() {
        assertThat(store.create("deleted/topic", ObjectContent.of(new byte[0])).join()).isTrue();
        assertThat(store.read("deleted/topic").join()).isEmpty();
        assertThat(store.list("deleted/", 10).join()).containsExactly("deleted/topic");
    }

    @Test
    void aMissingObjectIsToldApartFromAFailure() {
        store.create("a/b/c", SMALL).join();
        for (String key : List.of("a/b/d", "x/y")) {
            assertThat(failure(store.read(key))).isInstanceOf(ObjectMissingException.class);
            assertThat(failure(store.read(key, 0, 1))).isInstanceOf(ObjectMissingException.class);
        }
    }

    @Test
    void aReadOfTheLastByteShowsWhetherAnObjectIsWhole() {
        store.create("p/whole", SMALL).join();
        store.create("p/empty", ObjectContent.of(new byte[0])).join();
        assertThat(store.read("p/whole", 2, 1).join()).containsExactly(3);
        assertThat(List.of(store.read("p/whole", 3, 1), store.read("p/whole", 1 << 20, 1), store.read("p/empty", 0, 1), store.read("p/empty", 2, 1)))
                .allSatisfy(call -> assertThat(failure(call)).isNotInstanceOf(ObjectMissingException.class));
        store.delete(List.of("p/whole")).join();
        assertThat(failure(store.read("p/whole", 2, 1))).isInstanceOf(ObjectMissingException.class);
    }

    /** Some servers close the connection after each refusal. */
    @Test
    void manyTakenKeysAreRefusedAtOnce() {
        List<String> keys = IntStream.range(0, 16).mapToObj(i -> "probe/" + i).toList();
        for (boolean isFree : List.of(true, false)) {
            assertThat(keys.stream().map(key -> store.create(key, SMALL)).toList()).map(CompletableFuture::join).containsOnly(isFree);
        }
        store.delete(keys).join();
        assertThat(store.create(keys.get(0), SMALL).join()).isTrue();
    }

    @Test
    void contentThatFailsCreatesNothing() {
        int length = 1 << 20;
        AtomicInteger opened = new AtomicInteger();
        assertThat(failure(store.create("p/early", Stores.segment(length, () -> Stores.repeated(length / 2, true))))).hasMessageContaining("disk");
        assertThat(failure(store.create("p/late", Stores.segment(length, () -> Stores.repeated(length, true))))).hasMessageContaining("disk");
        assertThat(failure(store.create("p/short", Stores.segment(length, () -> Stores.repeated(length - 1, false))))).hasMessageContaining("length");
        assertThat(failure(store.create("p/long", Stores.segment(length, () -> Stores.repeated(length + 1, false))))).hasMessageContaining("length");
        boolean created = store.create("p/again", Stores.segment(length, () -> Stores.repeated(length, opened.incrementAndGet() > 1)))
                .exceptionally(failure -> false).join();
        assertThat(created).as("created if it was read only once").isEqualTo(opened.get() == 1);
        assertThat(store.list("p/", 10).join()).isEqualTo(created ? List.of("p/again") : List.of());
    }

    @Test
    void aListingHasExactlyTheKeysBelowItsPrefix() {
        List.of("t/1/a", "t/1/manifest/0", "t/10/a", "t/1-x", "u/1/a").forEach(key -> store.create(key, SMALL).join());
        assertThat(store.list("t/1/", 10).join()).containsExactlyInAnyOrder("t/1/a", "t/1/manifest/0");
        assertThat(store.list("t/", 3).join()).hasSize(3).doesNotHaveDuplicates().isSubsetOf("t/1/a", "t/1/manifest/0", "t/10/a", "t/1-x");
        assertThat(store.list("v/", 10).join()).isEmpty();
        store.delete(List.of("t/1/a", "t/1/manifest/0", "t/1/missing", "v/missing")).join();
        store.delete(List.of()).join();
        assertThat(store.list("t/", Integer.MAX_VALUE).join()).containsExactlyInAnyOrder("t/10/a", "t/1-x");
    }

    /** In CI, {@code S3FaultsTest} covers pages and batches without a thousand uploads. */
    @Test
    void manyKeysAreListedAndDeleted() {
        List<String> keys = IntStream.range(0, Boolean.getBoolean("milena.long") ? 2100 : 20).mapToObj(i -> "many/" + i % 3 + "/" + i).toList();
        for (int from = 0; from < keys.size(); from += 20) {
            keys.subList(from, from + 20).stream().map(key -> store.create(key, SMALL)).toList().forEach(CompletableFuture::join);
        }
        assertThat(store.list("many/", Integer.MAX_VALUE).join()).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(store.list("many/", keys.size() - 1).join()).hasSize(keys.size() - 1);
        store.delete(keys).join();
        assertThat(store.list("many/", 1).join()).isEmpty();
    }

    @Test
    void anInvalidKeyIsRefused() {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (String key : List.of("../x", "a/../../x", "/x", "a//b", "a/", "", ".tmp/x", "a b")) {
            calls.addAll(List.of(store.create(key, SMALL), store.read(key), store.read(key, 0, 1), store.list(key + "/", 1),
                    store.delete(List.of(key))));
        }
        assertThat(calls).allSatisfy(call -> assertThat(failure(call)).hasMessageContaining("is not a valid"));
    }

    @Test
    void aClosedStoreFailsItsCalls() {
        store.create("a/b", SMALL).join();
        store.close();
        assertThat(failure(store.read("a/b"))).hasMessageContaining("closed");
    }
}
