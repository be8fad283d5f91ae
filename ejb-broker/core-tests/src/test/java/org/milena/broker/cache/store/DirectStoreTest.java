package org.milena.broker.cache.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.log.LentBytes;

/** The store reuses buffers, which must never show a removed chunk's bytes. */
class DirectStoreTest {

    @Test
    void behavesLikeAMap() {
        Random random = new Random(1);
        DirectStore store = new DirectStore(1 << 20);
        Map<ChunkKey, byte[]> expected = new HashMap<>();
        for (int step = 0; step < 2_000; step++) {
            int number = random.nextInt(50);
            byte[] bytes = new byte[number % 10 == 0 ? 7 : 64];
            ChunkKey key = new ChunkKey(Uuid.ONE_UUID, 0, number, bytes.length, 0);
            if (random.nextBoolean()) {
                random.nextBytes(bytes);
                assertThat(store.put(key, bytes)).isTrue();
                expected.put(key, bytes);
            } else {
                store.remove(key);
                expected.remove(key);
            }
            assertThat(store.keys()).hasSize(expected.size()).allSatisfy(each -> assertThat(store.get(each)).isEqualTo(expected.get(each)));
        }
        store.keys().forEach(store::remove);
    }

    @Test
    void lentBytesOutliveTheirChunk() {
        DirectStore store = new DirectStore(1 << 20);
        List<ChunkKey> keys = IntStream.range(0, 3).mapToObj(number -> new ChunkKey(Uuid.ONE_UUID, 0, number, 2, 0)).toList();
        store.put(keys.get(0), new byte[] {0, 0});
        store.put(keys.get(1), new byte[] {1, 1});
        LentBytes lent = store.lend(keys.get(1));
        store.remove(keys.get(1));
        store.put(keys.get(2), new byte[] {2, 2});

        assertThat(store.lend(keys.get(1))).isNull();
        assertThat(lent.copy().array()).containsExactly(1, 1);
        lent.release();
        keys.forEach(store::remove);
    }
}
