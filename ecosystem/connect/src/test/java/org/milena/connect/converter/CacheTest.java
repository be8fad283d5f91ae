package org.milena.connect.converter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A converter keeps many small schemas, but only a few large ones. */
class CacheTest {

    @Test
    void theLengthOfTheSchemasIsLimited() {
        Cache<Integer, String> cache = new Cache<>();
        IntStream.range(0, 500).forEach(id -> cache.put(id, "small", 1000));
        assertThat(cache).hasSize(500);
        IntStream.range(500, 600).forEach(id -> cache.put(id, "large", 1_000_000));
        assertThat(cache).hasSizeLessThan(5).containsKey(599);
    }
}
