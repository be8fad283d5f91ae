package org.milena.client;

import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Assigns all partitions of one topic, from its metadata. A leader serves fetches without asking whether they are a member's, so a consumer that
 * receives one record and closes costs the coordinator nothing. One that lasts also joins the group, so that operators see it and the group cannot be
 * deleted.
 */
final class WholeTopic implements ShareAssignment {

    private static final long JOIN_AFTER_MS = 2_000;

    /** How soon new partitions are found. */
    private static final long REFRESH_MS = 10_000;

    private static final long REQUEST_MS = 5_000;

    private final Cluster cluster;
    private final String topic;
    private final ShareMembership membership;
    private final Semaphore seats;
    private boolean hasSeat;
    private volatile Set<PartitionId> partitions = Set.of();
    private Topic described;
    private long dueNanos = System.nanoTime();
    private int failures;
    private boolean left;
    private ClientException failure;

    /** @param seats it joins the group only while it has one of them */
    WholeTopic(Cluster cluster, ConsumerConfig config, Uuid enrolled, Semaphore seats) {
        this.seats = seats;
        this.cluster = cluster;
        this.topic = config.topics().get(0);
        this.membership = new ShareMembership(cluster, config, ShareGroupConfigs.setByBroker(cluster, config, ShareOptions.NONE), enrolled);
        membership.joinAfter(JOIN_AFTER_MS);
    }

    @Override
    public String memberId() {
        return membership.memberId();
    }

    @Override
    public boolean isMember() {
        return membership.isMember();
    }

    @Override
    public Set<PartitionId> assignment() {
        return partitions;
    }

    @Override
    public boolean followsCrash() {
        return false;
    }

    @Override
    public long nanosUntilDue() {
        return Math.min(left ? Long.MAX_VALUE : membership.nanosUntilDue(), Math.max(0, dueNanos - System.nanoTime()));
    }

    @Override
    public void maintain() {
        if (dueNanos - System.nanoTime() <= 0) {
            describe();
        }
        if (!left) {
            maintainMembership();
        }
    }

    private void maintainMembership() {
        if (membership.nanosUntilDue() > 0) {
            return;
        }
        hasSeat = hasSeat || seats.tryAcquire();
        if (hasSeat) {
            membership.maintain();
        } else {
            membership.joinAfter(REFRESH_MS);
        }
    }

    /** Like {@link #maintain}, and returns the nanoseconds until the next call. A failure is left for a fetch to find. */
    long rest() {
        if (dueNanos - System.nanoTime() <= 0) {
            describe();
            failure = null;
        }
        if (!left) {
            maintainMembership();
        }
        return nanosUntilDue();
    }

    /** As last described; null before. */
    Topic described() {
        return described;
    }

    private void describe() {
        long pauseMs = REFRESH_MS;
        try {
            described = cluster.describe(topic, Deadline.after(REQUEST_MS));
            partitions = IntStream.range(0, described.partitions()).mapToObj(index -> new PartitionId(described.id(), index))
                    .collect(Collectors.toUnmodifiableSet());
            failures = 0;
        } catch (ClientException e) {
            failure = e;
            pauseMs = cluster.config().backoff(failures++);
        }
        dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
    }

    @Override
    public void doubt() {
        long soon = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(cluster.config().backoff(failures));
        dueNanos = soon - dueNanos < 0 ? soon : dueNanos;
    }

    @Override
    public ClientException takeFailure() {
        ClientException latest = failure;
        failure = null;
        return latest;
    }

    @Override
    public void leave(Deadline deadline) {
        left = true;
        membership.leave(deadline);
        if (hasSeat) {
            hasSeat = false;
            seats.release();
        }
    }
}
