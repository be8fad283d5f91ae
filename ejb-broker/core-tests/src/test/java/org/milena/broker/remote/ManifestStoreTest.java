package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.testing.ManualTime;

/** Tests the manifests of one partition in a bucket that is a map. */
class ManifestStoreTest {

    private static final String PARTITION = "cluster/0/topic/0/";
    private static final Manifest.Writer WRITER = new Manifest.Writer(1, 3);
    private static final EpochHistory EPOCHS = new EpochHistory(List.of(new EpochHistory.Entry(0, 0), new EpochHistory.Entry(3, 55)));

    private final NavigableMap<String, byte[]> bucket = new TreeMap<>();
    private final ObjectStore store = new ObjectStore() {
        @Override
        public CompletableFuture<Boolean> create(String key, ObjectContent content) {
            try (InputStream in = content.open()) {
                return CompletableFuture.completedFuture(bucket.putIfAbsent(key, in.readAllBytes()) == null);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public CompletableFuture<byte[]> read(String key) {
            return bucket.containsKey(key) ? CompletableFuture.completedFuture(bucket.get(key))
                    : CompletableFuture.failedFuture(new ObjectMissingException(key));
        }

        @Override
        public CompletableFuture<byte[]> read(String key, long position, int length) {
            return read(key).thenApply(bytes -> Arrays.copyOfRange(bytes, (int) position, (int) position + length));
        }

        @Override
        public CompletableFuture<List<String>> list(String prefix, int limit) {
            return CompletableFuture.completedFuture(bucket.keySet().stream().filter(key -> key.startsWith(prefix)).limit(limit).toList());
        }

        @Override
        public CompletableFuture<Void> delete(List<String> keys) {
            keys.forEach(bucket::remove);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void close() {
            bucket.clear();
        }
    };
    private final BrokerConfig config = BrokerConfig.of(Map.of());
    private final RemoteEnvironment environment = new RemoteEnvironment(new RemoteLogManager.Parts(() -> config,
            new MetadataCache(MetadataImages.empty("cluster")), null, null, store, null, null, Runnable::run, new ManualTime(), null, null));
    private final ManifestStore manifests = new ManifestStore(environment, PARTITION);

    /** Segments of ten offsets each. */
    private Manifest append(Manifest from, int segments) {
        Manifest manifest = from;
        for (int i = 0; i < segments; i++) {
            long base = manifest.endOffset();
            manifest = write(manifest.with(new RemoteSegment(base, base + 10, 3, -base - 1, 1_000, new RemoteSegment.Part(40, -5),
                    new RemoteSegment.Part(10, 6), -1, 1_700_000_000_000L), EPOCHS));
        }
        return manifest;
    }

    private Manifest write(Manifest changed) {
        return manifests.write(changed, WRITER).join();
    }

    private Manifest loadElsewhere() {
        return new ManifestStore(environment, PARTITION).load().join();
    }

    /** This is format 5, which every later release must read. */
    @Test
    void theTextOfAManifestStaysTheSame() {
        Manifest manifest = write(append(Manifest.NONE, 7).startingAt(52, 99));
        String text = new String(bucket.get(PARTITION + "manifest/8"), StandardCharsets.UTF_8);

        assertThat(text).isEqualTo("""
                milena-remote-log 1
                manifest cluster/0/topic/0/ 8
                writer 1 3
                offsets 52 70
                epoch 0 52
                epoch 3 55
                segment 50 60 3 ffffffffffffffcd 1000 40 fffffffb 10 00000006 -1 1700000000000
                segment 60 70 3 ffffffffffffffc3 1000 40 fffffffb 10 00000006 -1 1700000000000
                garbage 0-3-ffffffffffffffff 99
                garbage 10-3-fffffffffffffff5 99
                garbage 20-3-ffffffffffffffeb 99
                garbage 30-3-ffffffffffffffe1 99
                garbage 40-3-ffffffffffffffd7 99
                crc32c 3b40a49a
                """);
        assertThat(loadElsewhere()).isEqualTo(manifest);
    }

    @Test
    void aChangeWritesOnlyTheRecentSegmentsHoweverManyThereAre() {
        Manifest manifest = append(Manifest.NONE, 600);

        assertThat(manifest.pages()).hasSize(3);
        assertThat(manifest.recent()).hasSize(600 - 3 * ManifestStore.MAX_RECENT / 2);
        assertThat(bucket.keySet()).filteredOn(key -> key.contains("/manifest/")).hasSize(4);
        assertThat(loadElsewhere()).isEqualTo(manifest).extracting(Manifest::segments, LIST).hasSize(600);
    }

    @Test
    void expiryAndCutsInsidePagesKeepTheOtherSegments() {
        Manifest full = append(Manifest.NONE, 600);
        Manifest manifest = append(write(write(full.startingAt(1_305, 1)).endingAt(3_004, EPOCHS, 2)), 1);

        assertThat(loadElsewhere()).isEqualTo(manifest);
        assertThat(manifest.segments()).extracting(RemoteSegment::endOffset)
                .isEqualTo(LongStream.concat(LongStream.rangeClosed(131, 300).map(i -> i * 10), LongStream.of(3_004, 3_014)).boxed().toList());
        List<String> garbage = manifest.garbage().stream().map(Manifest.Garbage::name).toList();
        assertThat(garbage).doesNotHaveDuplicates().hasSize(130 + 299 + 2).contains(full.pages().get(0).name(), full.pages().get(2).name())
                .doesNotContainAnyElementsOf(manifest.liveNames().toList());
    }

    @Test
    void anyChangedByteAndAnyMisplacedManifestIsReportedAsDamage() {
        append(Manifest.NONE, 2);
        byte[] stored = bucket.get(PARTITION + "manifest/2");
        for (int i = 0; i < stored.length; i++) {
            stored[i] ^= 1;
            assertThatThrownBy(this::loadElsewhere).hasCauseInstanceOf(DamagedObjectException.class).hasMessageContaining("manifest/2 is damaged");
            stored[i] ^= 1;
        }
        bucket.put(PARTITION + "manifest/3", stored);

        assertThatThrownBy(this::loadElsewhere).hasMessageContaining("manifest/3 has the content of another object");
    }

    @Test
    void theBucketDecidesAfterItHasLostManifests() {
        Manifest lost = append(Manifest.NONE, 2);
        bucket.clear();
        assertThatThrownBy(() -> write(lost)).hasMessageContaining("no longer the one that this leader has read");

        ManifestStore elsewhere = new ManifestStore(environment, PARTITION);
        Manifest other = elsewhere.write(elsewhere.write(Manifest.NONE, WRITER).join(), WRITER).join();
        assertThat(other.number()).isEqualTo(lost.number());
        assertThatThrownBy(() -> write(lost)).hasMessageContaining("no longer the one that this leader has read");
        assertThat(manifests.load().join()).isEqualTo(other);
    }

    @Test
    void anObjectInAPageIsReplacedAndDisplacedObjectsStayUntilTheyAreDiscarded() {
        Manifest manifest = append(Manifest.NONE, ManifestStore.MAX_RECENT + 1);
        RemoteSegment lost = manifest.segments().get(1);
        RemoteSegment copy = new RemoteSegment(15, 20, 4, 7, 500, lost.index(), lost.snapshot(), -1, 0);
        manifest = write(manifest.replacing(List.of(copy), 0));
        assertThat(loadElsewhere().segments().subList(0, 4)).extracting(RemoteSegment::endOffset).containsExactly(10L, 15L, 20L, 30L);

        List<RemoteSegment> displaced = manifest.overlapping(25, manifest.endOffset());
        manifest = write(manifest.with(new Manifest.Displaced(manifests.writePage(displaced).join(), 25, 1)).endingAt(25, EPOCHS, 0));
        assertThat(loadElsewhere()).isEqualTo(manifest);
        assertThat(manifest.garbage()).extracting(Manifest.Garbage::name).allMatch(name -> name.startsWith("page-"));
        assertThat(manifest.discarding(all -> true, 0).garbage()).extracting(Manifest.Garbage::name)
                .contains(displaced.get(1).name()).doesNotContain(displaced.get(0).name());
    }
}
