package org.milena.client;

import java.util.Collections;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How many partitions a topic had when a consumer group began to read it. {@code auto.offset.reset} applies to those; later ones are read from their
 * start (decision 54).
 *
 * <p>Normally every partition up to the highest committed one is initial. While members are still starting several partitions, that would depend on
 * which of them commits first, so they append the count to the metadata of their offsets.
 *
 * @param toCommit the count if a partition's commits must carry it, otherwise 0
 */
record InitialPartitions(int count, int toCommit) {

    /** Treats every partition as initial. */
    static final InitialPartitions ALL = new InitialPartitions(Integer.MAX_VALUE, 0);

    private static final String LABEL = ";initial-partitions=";
    private static final Pattern SUFFIX = Pattern.compile(LABEL + "(\\d{1,9})$");

    /**
     * @param metadata   of the group's committed offsets in the topic, by partition
     * @param partitions the topic's current partition count
     * @param own        the partition that the member starts
     */
    static InitialPartitions of(Map<Integer, String> metadata, int partitions, int own) {
        int count = metadata.values().stream().map(SUFFIX::matcher).filter(Matcher::find).mapToInt(found -> Integer.parseInt(found.group(1))).min()
                .orElse(metadata.isEmpty() ? partitions : Collections.max(metadata.keySet()) + 1);
        boolean othersStarted = IntStream.range(0, partitions).allMatch(partition -> partition == own || metadata.containsKey(partition));
        return new InitialPartitions(count, othersStarted ? 0 : count);
    }

    static boolean isIn(GroupOffset offset) {
        return SUFFIX.matcher(offset.metadata()).find();
    }

    /** The metadata to commit. */
    static String addTo(GroupOffset offset, GroupMember member) {
        return member.initialPartitions() == 0 ? offset.metadata() : offset.metadata() + LABEL + member.initialPartitions();
    }

    /** The offset as its member passed it to the commit; null for null. */
    static GroupOffset removeFrom(GroupOffset offset) {
        return offset == null ? null : new GroupOffset(offset.offset(), offset.leaderEpoch(), SUFFIX.matcher(offset.metadata()).replaceFirst(""));
    }
}
