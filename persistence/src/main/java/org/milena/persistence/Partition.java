package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** A partition's leader, replicas and ISR. {@link PartitionTable} reads these rows in bulk and makes every change to them. */
@Entity
@Table(name = "milena_partition")
public class Partition {

    /** A partition is known by its topic's id, not its name: a topic created again is another one. */
    @Embeddable
    public record Key(@Column(name = "topic_id") UUID topicId, @Column(name = "partition_index") int index) implements Serializable {
    }

    private static final char BAR = '|';

    @EmbeddedId
    private Key key;

    @Column(nullable = false)
    private int leader;

    @Column(name = "leader_epoch", nullable = false)
    private int leaderEpoch;

    /** Behind a bar, while they change: those that are being added, and behind another bar those that are to leave. Only in a cluster, too. */
    @Column(nullable = false, length = 4000)
    private String replicas;

    /** Behind a bar, where there are some: those that are eligible. Behind another, the rest of {@link Isr}, which release 0.4 ignores. */
    @Column(nullable = false, length = 4000)
    private String isr;

    @Version
    private long version;

    protected Partition() {
    }

    public Partition(UUID topicId, int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr) {
        key = new Key(topicId, index);
        this.leader = leader;
        this.leaderEpoch = leaderEpoch;
        this.replicas = join(replicas);
        this.isr = join(isr);
    }

    /**
     * The column {@code replicas}.
     *
     * @param adding   those of {@code all} that are being added
     * @param removing those of {@code all} that are to leave
     */
    public record Replicas(List<Integer> all, List<Integer> adding, List<Integer> removing) {

        static Replicas parse(String text) {
            return new Replicas(part(text, 0), part(text, 1), part(text, 2));
        }

        String text() {
            return adding.isEmpty() && removing.isEmpty() ? join(all) : join(all) + BAR + join(adding) + BAR + join(removing);
        }
    }

    /**
     * The column {@code isr}.
     *
     * @param eligible         replicas that have left the ISR and still have all committed records
     * @param mustReconcile    the leader has to compare its log with remote storage before it serves
     * @param unconfirmedEpoch the first leader epoch whose records were accepted without the ownership of the bucket, or -1
     */
    public record Isr(List<Integer> members, List<Integer> eligible, boolean mustReconcile, int unconfirmedEpoch) {

        static Isr parse(String text) {
            List<Integer> remote = part(text, 2);
            return new Isr(part(text, 0), part(text, 1), !remote.isEmpty() && remote.get(0) == 1, remote.isEmpty() ? -1 : remote.get(1));
        }

        String text() {
            if (mustReconcile || unconfirmedEpoch >= 0) {
                return join(members) + BAR + join(eligible) + BAR + join(List.of(mustReconcile ? 1 : 0, unconfirmedEpoch));
            }
            return eligible.isEmpty() ? join(members) : join(members) + BAR + join(eligible);
        }
    }

    public List<Integer> getReplicas() {
        return part(replicas, 0);
    }

    private static String join(List<Integer> ids) {
        StringBuilder text = new StringBuilder();
        for (int id : ids) {
            text.append(text.isEmpty() ? "" : ",").append(id);
        }
        return text.toString();
    }

    private static List<Integer> part(String text, int index) {
        String[] parts = text.split("\\|", -1);
        return index >= parts.length || parts[index].isEmpty() ? List.of()
                : Arrays.stream(parts[index].split(",")).map(Integer::valueOf).collect(Collectors.toUnmodifiableList());
    }
}
