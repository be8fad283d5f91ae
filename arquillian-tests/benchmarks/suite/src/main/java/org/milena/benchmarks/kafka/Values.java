package org.milena.benchmarks.kafka;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Record values that resemble an application's events in JSON. lz4 about halves them in large batches. Thread-safe. */
final class Values {

    static final Values SMALL = new Values(100);
    static final Values LARGE = new Values(1_024);

    private static final int TOTAL_BYTES = 4 << 20;
    private static final int WORDS = 400;

    private final byte[][] values;

    private Values(int size) {
        SplittableRandom random = new SplittableRandom(size);
        List<String> words = Stream.generate(() -> word(random)).limit(WORDS).toList();
        values = Stream.generate(() -> event(random, words, size)).limit(TOTAL_BYTES / size).toArray(byte[][]::new);
    }

    private static String word(SplittableRandom random) {
        return random.ints(random.nextInt(3, 11), 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    private static byte[] event(SplittableRandom random, List<String> words, int size) {
        StringBuilder text = new StringBuilder("{\"id\":\"").append(Long.toHexString(random.nextLong()));
        while (text.length() < size) {
            text.append("\",\"").append(words.get(random.nextInt(WORDS))).append("\":\"").append(words.get(random.nextInt(WORDS))).append(' ')
                    .append(random.nextInt(100_000));
        }
        return text.substring(0, size).getBytes(StandardCharsets.UTF_8);
    }

    byte[] get(long index) {
        return values[(int) (index % values.length)];
    }

    int size() {
        return values[0].length;
    }
}
