package org.milena.broker.cache.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.infinispan.AdvancedCache;
import org.infinispan.commons.dataconversion.MediaType;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.cache.StorageType;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;
import org.junit.jupiter.api.Test;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.cache.RemoteChunksFixture;

/** Tests storing chunks in the off-heap container of a real Infinispan cache. */
class GroupStoreTest {

    private static final int CHUNK_BYTES = 256 << 10;

    @Test
    void chunksThatAreRemovedAreFreedWithoutACopy() throws Exception {
        ConfigurationBuilder config = new ConfigurationBuilder();
        config.clustering().hash().numSegments(1);
        config.encoding().mediaType(MediaType.APPLICATION_OCTET_STREAM_TYPE);
        config.memory().storage(StorageType.OFF_HEAP).maxSize("100MB");
        try (DefaultCacheManager manager = new DefaultCacheManager(new GlobalConfigurationBuilder().nonClusteredDefault().build())) {
            AdvancedCache<byte[], byte[]> cache = manager.<byte[], byte[]>createCache("chunks", config.build()).getAdvancedCache();
            GroupStore store = new GroupStore(cache);
            List<ChunkKey> keys = IntStream.range(0, 200).mapToObj(offset -> new ChunkKey(Uuid.ONE_UUID, 0, offset, CHUNK_BYTES, 0)).toList();
            keys.forEach(key -> store.put(key, bytesOf(key)));

            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            keys.subList(0, 198).forEach(store::remove);
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).as("heap allocated").isLessThan(20L * CHUNK_BYTES);

            store.remove(keys.get(0));
            assertThat(store.get(keys.get(0))).isNull();
            assertThat(store.keys()).containsExactlyInAnyOrderElementsOf(keys.subList(198, 200));
            assertThat(store.get(keys.get(199))).isEqualTo(bytesOf(keys.get(199)));
            assertThat(cache.getDataContainer().evictionSize()).as("memory held").isBetween(2L * CHUNK_BYTES, 3L * CHUNK_BYTES);

            RemoteChunksFixture remote = new RemoteChunksFixture(16 << 20, false, store);
            remote.assertReadable(remote.load(RemoteChunksFixture.key(1, CHUNK_BYTES + 1)));
            assertThat(store.keys()).as("two chunks of a tail, and the pieces of a remote chunk").hasSize(2 + 3);
        }
    }

    private static byte[] bytesOf(ChunkKey key) {
        byte[] bytes = new byte[key.length()];
        Arrays.fill(bytes, (byte) key.firstOffset());
        return bytes;
    }
}
