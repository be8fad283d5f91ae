package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicIdPartition;
import org.milena.client.Cluster;
import org.milena.client.GroupConsumer;
import org.milena.client.GroupOffset;
import org.milena.client.InDoubtBranch;
import org.milena.client.PartitionFeed;

/**
 * A message-driven bean that is fed. One thread keeps the membership and fetches, all the time; others deliver, one
 * for each partition that has something, at most {@code maxConcurrency}.
 */
final class Activation implements GroupActivation, GroupConsumer.Listener {

    private static final Logger LOG = System.getLogger(Activation.class.getName());

    /** Deliveries of a partition in a row while others may be waiting for the thread. */
    private static final int IN_A_ROW = 200;

    private static final long LONGEST_WAIT_MS = 1_000;
    /** What is said to the group at the end may take so long, of all partitions together: nobody keeps the membership meanwhile. */
    private static final long FAREWELL_MS = 2_000;

    private final InboundConfig config;
    private final Executor threads;
    private final ClassLoader application;
    private final Deliverings deliverings;
    private final PartitionDelivery.Shared shared;
    private final GroupConsumer consumer;
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Those whose turn was long ago first. */
    private final Map<PartitionFeed, Slot> slots = new LinkedHashMap<>();
    /** Where deliveries stood when their partitions were lost for lack of access. */
    private final Map<TopicIdPartition, GroupOffset> interrupted = new HashMap<>();
    private volatile boolean stopping;
    private volatile boolean paused;
    private volatile int partitions;
    private int working;

    /** A partition and whether a thread is at it. */
    private static final class Slot {
        private final PartitionDelivery delivery;
        private boolean busy;
        /** The same partition's from before it was lost, while that is still busy: two at a time would break the order. */
        private Slot before;

        private Slot(PartitionDelivery delivery) {
            this.delivery = delivery;
        }
    }

    /**
     * @param cluster     for the group; not closed here
     * @param fetching    for fetches; not closed here
     * @param application of the bean, in whose context records are deserialised and delivered
     */
    Activation(InboundConfig config, Cluster cluster, Cluster fetching, Executor threads, ClassLoader application,
               Deliverings deliverings, PartitionDelivery.Shared shared) {
        this.config = config;
        this.threads = threads;
        this.application = application;
        this.deliverings = deliverings;
        this.shared = shared;
        this.consumer = new GroupConsumer(cluster, fetching, config.consumer(), this);
    }

    // ---- management, by any thread

    /** Nothing more is delivered; the partitions stay this member's. */
    @Override
    public void pause() {
        paused = true;
        LOG.log(Level.INFO, "Deliveries to group {0} are paused", config.consumer().groupId());
    }

    @Override
    public void resume() {
        paused = false;
        LOG.log(Level.INFO, "Deliveries to group {0} have resumed", config.consumer().groupId());
        consumer.wakeup();
    }

    @Override
    public boolean isPaused() {
        return paused;
    }

    @Override
    public synchronized int awaitingDeadLetter() {
        return (int) slots.values().stream().filter(slot -> slot.delivery.isDeadLetterBlocked()).count();
    }

    @Override
    public boolean isMember() {
        return consumer.isMember();
    }

    /** How many are this member's. */
    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public String groupId() {
        return config.consumer().groupId();
    }

    /** Ends with what is being delivered now, then leaves the group. Waits for that, but not for ever: what takes longer is fenced. */
    @Override
    public void stop(long atMostMs) {
        stopping = true;
        consumer.wakeup();
        try {
            if (!ended.await(atMostMs, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.WARNING, "Deliveries to group {0} did not end within {1} ms", config.consumer().groupId(), atMostMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- the thread that keeps the membership

    @Override
    public void run() {
        try {
            while (!stopping) {
                round();
            }
            while (isWorking()) { // the membership is kept until they are done
                consumer.poll(LONGEST_WAIT_MS);
            }
            List<Slot> left;
            synchronized (this) {
                left = List.copyOf(slots.values());
            }
            end(left);
            consumer.leave(FAREWELL_MS);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Deliveries to group " + config.consumer().groupId() + " ended with an error", e);
        } finally {
            ended.countDown();
        }
    }

    private void round() {
        try {
            consumer.poll(untilNextRetry());
            giveBackWhatIsRevoked();
            dispatch();
            deliverings.settle();
        } catch (RuntimeException | Error e) { // such as memory that is short for a while: nobody else would go on
            LOG.log(Level.ERROR, "Unexpected error in the polling thread of group " + config.consumer().groupId() + ". Polling continues", e);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LONGEST_WAIT_MS));
        }
        if (Thread.interrupted()) {
            LOG.log(Level.DEBUG, "The polling thread of group {0} ignores an interrupt; undeploying ends it", config.consumer().groupId());
        }
    }

    private synchronized long untilNextRetry() {
        long nanos = TimeUnit.MILLISECONDS.toNanos(LONGEST_WAIT_MS);
        for (Slot slot : slots.values()) {
            long wait = slot.delivery.nanosToWait();
            if (wait > 0) {
                nanos = Math.min(nanos, wait);
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
    }

    private synchronized boolean isWorking() {
        return working > 0;
    }

    @Override
    public void assigned(PartitionFeed feed) {
        Slot slot = new Slot(new PartitionDelivery(feed, shared));
        synchronized (this) {
            GroupOffset released = interrupted.remove(feed.topicPartition());
            if (released != null) {
                slot.delivery.resume(released);
            }
            for (Slot other : slots.values()) {
                if (other.busy && other.delivery.feed().toString().equals(feed.toString())) {
                    slot.before = other;
                }
            }
            slots.put(feed, slot);
            partitions++;
        }
    }

    /** Given back when nobody is at it. */
    @Override
    public void revoked(PartitionFeed feed) {
        LOG.log(Level.DEBUG, "Partition {0} is being revoked", feed);
    }

    @Override
    public synchronized void lost(PartitionFeed feed) {
        Slot slot = slots.get(feed);
        if (slot != null && !slot.busy) {
            remove(feed);
        }
    }

    @Override
    public void waits(String partition, InDoubtBranch branch) {
        String outlook = branch.restored() ? "The cluster was restored without the branch's outcome, so an operator must decide it. "
                : deliverings.outlook(branch) + ". If this persists, check the transaction manager's log. ";
        LOG.log(Level.WARNING, "Delivery of partition " + partition + " to group " + groupId() + " is blocked, because its offset is held by "
                + branch.description() + " (transactional id " + branch.transactionalId() + "). " + outlook
                + "\"java -jar milena-transactions.jar list\" shows the branch, and the "
                + "same tool can commit or roll it back");
    }

    private synchronized void remove(PartitionFeed feed) {
        Slot slot = slots.remove(feed);
        if (slot != null) {
            partitions--;
            if (feed.isLostForAccess()) {
                interrupted.put(feed.topicPartition(), slot.delivery.released());
            }
        }
    }

    private void giveBackWhatIsRevoked() {
        List<Slot> idle = new ArrayList<>();
        synchronized (this) {
            slots.forEach((feed, slot) -> {
                if (feed.isRevoked() && !slot.busy) {
                    idle.add(slot);
                }
            });
        }
        end(idle);
        for (Slot slot : idle) {
            remove(slot.delivery.feed());
            slot.delivery.feed().release();
        }
    }

    private static void end(List<Slot> idle) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FAREWELL_MS);
        for (Slot slot : idle) {
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left > 0) {
                slot.delivery.end(left);
            }
        }
    }

    private void dispatch() {
        List<Slot> ready = new ArrayList<>();
        synchronized (this) {
            for (Slot slot : slots.values()) {
                PartitionFeed feed = slot.delivery.feed();
                boolean free = !slot.busy && (slot.before == null || !slot.before.busy);
                if (free && !paused && !feed.isRevoked() && !feed.isLost() && working < config.maxConcurrency() && slot.delivery.hasWork()) {
                    slot.before = null;
                    slot.busy = true;
                    working++;
                    ready.add(slot);
                }
            }
        }
        ready.forEach(this::begin);
    }

    private void begin(Slot slot) {
        try {
            threads.execute(() -> deliver(slot));
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "No thread is available to deliver " + slot.delivery.feed() + ", so the delivery is postponed: " + e.getMessage());
            slot.delivery.waitFor(LONGEST_WAIT_MS);
            finished(slot);
        }
    }

    // ---- threads that deliver

    private void deliver(Slot slot) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try (Delivering delivering = deliverings.begin(); RecordReader reader = shared.deserialization().begin()) {
            PartitionFeed feed = slot.delivery.feed();
            int delivered = 0;
            while (delivered < IN_A_ROW && !stopping && !paused && !feed.isRevoked() && slot.delivery.step(delivering, reader)) {
                delivered++;
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "The delivery of " + slot.delivery.feed() + " to group " + config.consumer().groupId()
                    + " failed unexpectedly and will be retried", e);
            slot.delivery.waitFor(LONGEST_WAIT_MS);
        } finally {
            thread.setContextClassLoader(before);
            finished(slot);
        }
    }

    private void finished(Slot slot) {
        synchronized (this) {
            slot.busy = false;
            working--;
            PartitionFeed feed = slot.delivery.feed();
            if (feed.isLost()) {
                remove(feed);
            } else if (slots.remove(feed, slot)) {
                slots.put(feed, slot);
            }
        }
        consumer.wakeup();
    }
}
