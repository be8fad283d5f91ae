package org.milena.broker.backup.format;

/** Names a chain of points, which needs no object of another chain. */
public record ChainId(long generation, long startMs) implements Comparable<ChainId> {

    static final String PATTERN = "(\\d{1,18})-(\\d{1,18})";

    public static ChainId parse(String text) {
        String[] parts = text.split("-");
        return new ChainId(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    public PointId point(long number) {
        return new PointId(this, number);
    }

    @Override
    public int compareTo(ChainId other) {
        return generation != other.generation ? Long.compare(generation, other.generation) : Long.compare(startMs, other.startMs);
    }

    @Override
    public String toString() {
        return generation + "-" + startMs;
    }
}
