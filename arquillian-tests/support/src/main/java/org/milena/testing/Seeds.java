package org.milena.testing;

import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * The seeds of randomized tests. They are fixed by default, so that CI tests the same cases in every run, and fresh with {@code -Plong}.
 * {@code -Dseed=N} overrides both, and {@code -Dseeds=N} sets their number. Every seed that is handed out is printed.
 */
public final class Seeds {
    private static final long FIXED = 1;

    private Seeds() { }

    /** Whether this is a long run ({@code -Plong}), with fresh seeds and full repetition counts. */
    public static boolean isLongRun() {
        return Boolean.getBoolean("milena.long");
    }

    /** The seed of a test that runs once. */
    public static long one() {
        long seed = first();
        System.out.println("Repeat this test with -Dseed=" + seed);
        return seed;
    }

    /** A generator that is seeded with {@link #one}. */
    public static Random random() {
        return new Random(one());
    }

    /** The seeds of a test that runs {@code count} times, or {@code longCount} times in a long run, or once with {@code -Dseed=N}. */
    public static LongStream many(int count, int longCount) {
        int runs = System.getProperty("seed") != null ? 1 : Integer.getInteger("seeds", isLongRun() ? longCount : count);
        long first = first();
        System.out.println("Testing " + runs + " consecutive seeds from " + first + "; repeat one with -Dseed=N");
        return LongStream.range(0, runs).map(run -> first + run);
    }

    /** Runs the test with each seed of {@link #many}. A failure names its seed. */
    public static void forEach(int count, int longCount, SeededTest test) {
        many(count, longCount).forEach(seed -> {
            try {
                test.run(generator(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("Failed with -Dseed=" + seed + ": " + e, e);
            }
        });
    }

    /** Scrambles the seed, because the first values of {@link Random} hardly differ between consecutive seeds. */
    private static Random generator(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private static long first() {
        String given = System.getProperty("seed");
        if (given != null) {
            return Long.parseLong(given);
        }
        return isLongRun() ? new Random().nextLong() : FIXED;
    }

    /** One run of a randomized test. */
    @FunctionalInterface
    public interface SeededTest {
        void run(Random random) throws Exception;
    }
}
