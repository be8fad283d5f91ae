package org.milena.broker.backup.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names a recovery point. The points of a chain are numbered from 1, without gaps. */
public record PointId(ChainId chain, long number) implements Comparable<PointId> {

    private static final Pattern TEXT = Pattern.compile(ChainId.PATTERN + "-([1-9]\\d{0,17})");

    /** @throws BackupException if the text is not the result of {@link #toString} */
    public static PointId parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new BackupException("'" + text + "' is not the id of a recovery point, such as 0-1798761600000-42");
        }
        return ChainId.parse(text).point(Long.parseLong(parts.group(3)));
    }

    public PointId next() {
        return chain.point(number + 1);
    }

    public void write(Encoder out) {
        out.number(chain.generation()).number(chain.startMs()).number(number);
    }

    public static PointId read(Decoder in) {
        long generation = in.number();
        long startMs = in.number();
        long number = in.number();
        return new ChainId(generation, startMs).point(number);
    }

    /** The order in which a cluster has completed its points, whatever its clock has said. */
    @Override
    public int compareTo(PointId other) {
        return chain.equals(other.chain) ? Long.compare(number, other.number) : chain.compareTo(other.chain);
    }

    @Override
    public String toString() {
        return chain + "-" + number;
    }
}
