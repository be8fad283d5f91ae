package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the controller knows about the cluster's recovery points, as one resource of {@link MetadataKinds#BACKUP}. Every broker reports it from its
 * image. Times are milliseconds since 1970, and 0 stands for none.
 *
 * @param written  the last point that this cluster has written, by the name of each chain that it continues
 * @param heldMs   when the high watermarks were last held
 * @param problem  why the last attempt gave no complete point; empty if it did
 * @param fencedBy the later generation for which this cluster refuses writes; 0 if there is none
 */
public record BackupStatus(Map<String, Long> written, long heldMs, Newest newest, Kept kept, String problem, long fencedBy, Verified verified) {

    /**
     * The newest complete point.
     *
     * @param id    as operators name it; empty if there is none
     * @param bytes of its chain, which is about what a restore downloads
     */
    public record Newest(String id, long timeMs, int topics, int partitions, long bytes) {
        public static final Newest NONE = new Newest("", 0, 0, 0, 0);
    }

    /**
     * What the bucket held at the controller's last look.
     *
     * @param oldestMs the earliest time to which the cluster can be restored
     * @param standbys the time of the point that each node of a standby site has, by its node id
     */
    public record Kept(long oldestMs, int chains, Map<Integer, Long> standbys) {
        public static final Kept NONE = new Kept(0, 0, Map.of());
    }

    /**
     * What the controller has found by reading points back.
     *
     * @param pointMs   the time of the last point that has lost no record
     * @param checkedMs when the last check ended
     * @param checked   the id of its point
     * @param damage    what it has found; empty if the point was intact
     */
    public record Verified(long pointMs, long checkedMs, String checked, String damage) {
        public static final Verified NONE = new Verified(0, 0, "", "");

        public Verified {
            damage = shortened(damage);
        }
    }

    public static final BackupStatus NONE = new BackupStatus(Map.of(), 0, Newest.NONE, Kept.NONE, "", 0, Verified.NONE);

    private static final String NAME = "status";
    private static final String CHAIN = "chain.";
    private static final String STANDBY = "standby.";
    private static final int MAX_PROBLEM_LENGTH = 1_000;

    public BackupStatus {
        problem = shortened(problem);
    }

    private static String shortened(String text) {
        return text.length() > MAX_PROBLEM_LENGTH ? text.substring(0, MAX_PROBLEM_LENGTH) : text;
    }

    public static BackupStatus of(MetadataImage image) {
        return image.get(MetadataKinds.BACKUP).getOrDefault(NAME, NONE);
    }

    public boolean isFenced() {
        return fencedBy > 0;
    }

    public BackupStatus withWritten(Map<String, Long> next) {
        return new BackupStatus(Map.copyOf(next), heldMs, newest, kept, problem, fencedBy, verified);
    }

    public BackupStatus withHeldMs(long next) {
        return new BackupStatus(written, next, newest, kept, problem, fencedBy, verified);
    }

    public BackupStatus withNewest(Newest next) {
        return new BackupStatus(written, heldMs, next, kept, problem, fencedBy, verified);
    }

    public BackupStatus withKept(Kept next) {
        return new BackupStatus(written, heldMs, newest, next, problem, fencedBy, verified);
    }

    public BackupStatus withProblem(String next) {
        return new BackupStatus(written, heldMs, newest, kept, next, fencedBy, verified);
    }

    public BackupStatus withFencedBy(long next) {
        return new BackupStatus(written, heldMs, newest, kept, problem, next, verified);
    }

    public BackupStatus withVerified(Verified next) {
        return new BackupStatus(written, heldMs, newest, kept, problem, fencedBy, next);
    }

    /** Stores this, and returns the next image for the caller to publish. The store checks the controller's epoch even if nothing has changed. */
    public MetadataImage write(MetadataStore store, MetadataImage image) {
        return MetadataKinds.BACKUP.write(store, image, NAME, this, encode().keySet());
    }

    Map<String, String> encode() {
        Map<String, Object> values = new HashMap<>(Map.of("held.ms", heldMs, "problem", problem, "fenced.by", fencedBy, "newest", newest.id,
                "newest.ms", newest.timeMs, "topics", newest.topics, "partitions", newest.partitions, "bytes", newest.bytes,
                "oldest.ms", kept.oldestMs, "chains", kept.chains));
        values.putAll(Map.of("verified.ms", verified.pointMs, "checked.ms", verified.checkedMs, "checked", verified.checked,
                "damage", verified.damage));
        written.forEach((chain, number) -> values.put(CHAIN + chain, number));
        kept.standbys.forEach((node, timeMs) -> values.put(STANDBY + node, timeMs));
        Map<String, String> entries = new HashMap<>();
        values.forEach((name, value) -> entries.put(name, value.toString()));
        entries.values().removeIf(String::isEmpty);
        return entries;
    }

    static BackupStatus decode(Map<String, String> entries) {
        Map<String, Long> written = new TreeMap<>();
        Map<Integer, Long> standbys = new TreeMap<>();
        entries.forEach((name, value) -> {
            if (name.startsWith(CHAIN)) {
                written.put(name.substring(CHAIN.length()), Long.valueOf(value));
            } else if (name.startsWith(STANDBY)) {
                standbys.put(Integer.valueOf(name.substring(STANDBY.length())), Long.valueOf(value));
            }
        });
        Newest newest = new Newest(entries.getOrDefault("newest", ""), number(entries, "newest.ms"), (int) number(entries, "topics"),
                (int) number(entries, "partitions"), number(entries, "bytes"));
        Kept kept = new Kept(number(entries, "oldest.ms"), (int) number(entries, "chains"), Map.copyOf(standbys));
        Verified verified = new Verified(number(entries, "verified.ms"), number(entries, "checked.ms"), entries.getOrDefault("checked", ""),
                entries.getOrDefault("damage", ""));
        return new BackupStatus(Map.copyOf(written), number(entries, "held.ms"), newest, kept, entries.getOrDefault("problem", ""),
                number(entries, "fenced.by"), verified);
    }

    private static long number(Map<String, String> entries, String name) {
        return Long.parseLong(entries.getOrDefault(name, "0"));
    }
}
