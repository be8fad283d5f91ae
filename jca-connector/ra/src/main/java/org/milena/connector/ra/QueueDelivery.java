package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;
import org.milena.client.RecordLock;
import org.milena.client.RedeliveryOrder;
import org.milena.client.ShareConsumer;
import org.milena.connector.ra.QueuedRecord.Verdict;
import org.milena.connector.schema.RegistryUnavailableException;

/**
 * Delivers records of a share group and acts on the outcome. Thread-safe.
 *
 * <ul>
 * <li>After a failed delivery the record is released with a backoff. The broker counts the next acquisition.
 * <li>After the last allowed delivery the record is written to the dead-letter topic and accepted.
 * <li>An attempt that could not be made is repeated under the same lock, so it does not count.
 * <li>While a {@link ResourceOutage} pauses the bean, records return to the {@link WorkQueue}, which releases them uncounted.
 * </ul>
 */
final class QueueDelivery {

    private static final Logger LOG = System.getLogger(QueueDelivery.class.getName());

    /** A record that was acquired but perhaps never delivered, as in a redeployment, gets a second delivery whatever the limit. */
    private static final int LEAST_LIMIT_WITHOUT_FAILURE = 2;
    private static final int MAX_REMEMBERED_VERDICTS = 1_000;
    /** Most obstacles pass before a record has been postponed this often. */
    private static final int WARN_AT_POSTPONEMENT = 5;

    private static final long ORDER_PATIENCE_MS = 10_000;

    /** Identifies a record across acquisitions. */
    private record Position(TopicIdPartition partition, long offset) {

        static Position of(QueuedRecord record) {
            return new Position(record.lock().partition(), record.record().offset());
        }
    }

    private final InboundConfig config;
    private final DeadLetters deadLetters;
    private final ResourceOutage outage;
    private final FailureRules rules;
    private final DeliveryStatistics statistics;
    private final EarlyRecords early;
    private final ShareConsumer consumer;
    private final QueuePolicy policy;
    private final RedeliveryOrder order = new RedeliveryOrder(ORDER_PATIENCE_MS);
    private final boolean transacted;
    /** For records whose last delivery rolled back after prepare. The broker has taken their locks back, and may hand them to another member. */
    private final Map<Position, Verdict> verdicts = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Position, Verdict> eldest) {
            return size() > MAX_REMEMBERED_VERDICTS;
        }
    });
    /** The obstacle that was logged last, until a delivery succeeds. */
    private volatile String loggedObstacle;

    QueueDelivery(PartitionDelivery.Shared shared, ShareConsumer consumer, QueuePolicy policy, boolean transacted) {
        this.consumer = consumer;
        this.policy = policy;
        this.config = shared.config();
        this.deadLetters = shared.deadLetters();
        this.outage = shared.outage();
        this.rules = shared.rules();
        this.statistics = shared.statistics();
        this.early = shared.early();
        this.transacted = transacted;
    }

    ResourceOutage outage() {
        return outage;
    }

    RedeliveryOrder order() {
        return order;
    }

    QueuePolicy policy() {
        return policy;
    }

    /** The delivery count at which a record is dead-lettered without another delivery. The group's own limit must not be lower. */
    static int deadLetterCount(InboundConfig config) {
        return deadLetterCount(config.deliveryCountLimit());
    }

    private static int deadLetterCount(int deliveryLimit) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(deliveryLimit, LEAST_LIMIT_WITHOUT_FAILURE) + 1L);
    }

    int deadLetterCount() {
        return deadLetterCount(policy.deliveryLimit());
    }

    /**
     * Makes one delivery, and writes the dead letters that are due.
     *
     * @param records of one partition, in offset order
     * @return the records that are still locked and need another attempt
     */
    List<QueuedRecord> process(List<QueuedRecord> records, Delivering delivering, QueueReader reader) {
        List<QueuedRecord> again = new ArrayList<>();
        List<QueuedRecord> readable = new ArrayList<>();
        List<DeliveredRecord> values = new ArrayList<>();
        records.forEach(record -> limitLock(record.lock()));
        for (int i = 0; i < records.size(); i++) {
            QueuedRecord record = records.get(i);
            try {
                DeliveredRecord value = record.lock().isHeld() && !isUndeliverable(record) && !isDropped(record, again) ? read(record, reader) : null;
                if (value != null) {
                    early.check(record.record());
                    readable.add(record);
                    values.add(value);
                }
            } catch (RegistryUnavailableException e) {
                postpone(records.subList(i, records.size()), "Deserialization", e, again);
                break;
            }
        }
        if (!readable.isEmpty()) {
            deliver(readable, values, delivering, again);
        }
        for (QueuedRecord record : records) {
            if (record.verdict() != null && record.lock().isHeld()) {
                writeDeadLetter(record, again);
            }
        }
        return again;
    }

    /** A delivery that hangs loses its record. That does not count against the record if the delivery probes an unavailable resource. */
    private void limitLock(RecordLock lock) {
        if (outage.isPaused()) {
            lock.releaseUncountedAfter(config.consumer().maxPollIntervalMs());
        } else {
            lock.releaseAfter(config.consumer().maxPollIntervalMs());
        }
    }

    private boolean isUndeliverable(QueuedRecord record) {
        if (record.verdict() == null && record.deliveryCount() > 1) {
            Verdict remembered = verdicts.remove(Position.of(record));
            if (remembered != null || record.deliveryCount() >= deadLetterCount()) {
                record.deadLetter(remembered != null ? remembered : new Verdict(record.deliveryCount() - 1, null));
            }
        }
        return record.verdict() != null;
    }

    /** Also true if the decision has failed, so that the record is not delivered now. */
    private boolean isDropped(QueuedRecord record, List<QueuedRecord> again) {
        try {
            if (!policy.drops(record)) {
                return false;
            }
            record.lock().accept();
        } catch (ClientException e) {
            if (e.isAccessFailure() || e.isTemporary() && e.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                postpone(List.of(record), "Dropping the record", e, again);
            } else {
                failed(List.of(record), e);
            }
        } catch (RuntimeException e) {
            failed(List.of(record), e);
        }
        return true;
    }

    /** Returns null if the record cannot be deserialized. */
    private DeliveredRecord read(QueuedRecord record, QueueReader reader) {
        try {
            if (record.record().damage() != null) {
                throw record.record().damage();
            }
            return reader.read(record);
        } catch (RegistryUnavailableException e) { // says nothing about the record
            throw e;
        } catch (OutOfMemoryError e) { // may pass
            failed(List.of(record), e);
        } catch (Throwable e) { // includes checked exceptions that a deserializer has not declared
            record.deadLetter(new Verdict(record.deliveryCount() - 1, e));
        }
        return null;
    }

    private void deliver(List<QueuedRecord> records, List<DeliveredRecord> values, Delivering delivering, List<QueuedRecord> again) {
        List<RecordLock> locks = records.stream().map(QueuedRecord::lock).toList();
        Progress acceptance = new Progress.Acceptance(locks, backoffAfterDeliveryMs(records.get(0)));
        Outcome outcome = statistics.observe(records.size(),
                () -> outage.deliver(records.get(0).record(), () -> AccessFailures.excuse(() -> delivering.deliver(values, acceptance))));
        if (outcome.kind() != Outcome.Kind.DONE && returnsFirst(records.get(0))) {
            consumer.awaitOutcome(locks);
            locks.stream().filter(RecordLock::isInTransaction).findFirst().ifPresent(order::await);
        }
        switch (outcome.kind()) {
            case DONE -> succeeded(locks);
            case PAUSED -> retry(records, 0, again);
            case FAILED -> failed(records, outcome.cause());
            case PREVENTED -> postpone(records, "The delivery", outcome.cause(), again);
            case UNKNOWN -> notCommitted(records, outcome.cause());
            default -> throw new IllegalStateException(outcome.toString());
        }
    }

    /** Whether the record, whose delivery has not succeeded, is to be redelivered before later ones. */
    private boolean returnsFirst(QueuedRecord record) {
        return policy.keepsOrder() && record.deliveryCount() < policy.deliveryLimit() && backoffAfterDeliveryMs(record) == 0;
    }

    private void succeeded(List<RecordLock> locks) {
        locks.forEach(RecordLock::committed);
        if (loggedObstacle != null) {
            loggedObstacle = null;
            LOG.log(Level.INFO, "Deliveries to share group {0} succeed again", groupId());
        }
    }

    private void failed(List<QueuedRecord> records, Throwable cause) {
        QueuedRecord first = records.get(0);
        if (records.size() > 1) {
            LOG.log(Level.WARNING, "The delivery of " + records.size() + " records from " + first.record() + " to share group " + groupId()
                    + " failed. They are redelivered one by one", cause);
        } else if (first.deliveryCount() < policy.deliveryLimit() && !rules.isFinal(cause)) {
            LOG.log(Level.WARNING, "Delivery " + first.deliveryCount() + " of " + first.record() + " to share group " + groupId()
                    + " failed. The record is redelivered" + (backoffMs(first) > 0 ? " in " + backoffMs(first) + " ms" : ""), cause);
        } else if (first.lock().isHeld()) {
            first.deadLetter(new Verdict(first.deliveryCount(), cause));
            return;
        } else {
            verdicts.put(Position.of(first), new Verdict(first.deliveryCount(), cause));
        }
        release(records);
    }

    /** The broker knows the outcome, and redelivers the records unless the transaction has committed. */
    private void notCommitted(List<QueuedRecord> records, Throwable cause) {
        QueuedRecord first = records.get(0);
        String event = first.lock().isHeld() || first.lock().isInTransaction() ? " was not confirmed as committed"
                : " was rolled back, because the record's lock was lost: the delivery exceeded maxPollIntervalMs, or the partition's leader changed"
                        + " or was not reachable";
        LOG.log(Level.WARNING, "The delivery of " + first.record() + " to share group " + groupId() + event
                + ". The record is redelivered unless a transaction has accepted it", cause);
        if (first.deliveryCount() >= deadLetterCount() - 1) {
            verdicts.put(Position.of(first), new Verdict(first.deliveryCount(), new IllegalStateException("The delivery" + event, cause)));
        }
        release(records);
    }

    private void release(List<QueuedRecord> records) {
        records.forEach(record -> record.lock().releaseWithBackoff(backoffAfterDeliveryMs(record)));
    }

    private void writeDeadLetter(QueuedRecord record, List<QueuedRecord> again) {
        Verdict verdict = record.verdict();
        String topic = deadLetters.topic(record.record());
        if (topic == null) {
            leaveToBroker(record, "The group has no dead-letter topic, so the broker discards the record at its delivery limit");
            return;
        }
        try {
            if (transacted) {
                deadLetters.writeAndAccept(record.record(), verdict.attempts(), verdict.cause(), record.lock(), backoffMs(record));
                record.lock().committed();
            } else {
                deadLetters.write(record.record(), verdict.attempts(), verdict.cause());
                record.lock().accept();
            }
            statistics.deadLettered(verdict.cause());
            LOG.log(Level.ERROR, "Share group " + groupId() + " cannot process " + record.record() + ", and has written it to " + topic
                    + " (deliveries: " + verdict.attempts() + ")", verdict.cause());
        } catch (ClientException e) {
            if (policy.leavesDeadLettersToBroker() && record.lock().isHeld() && !e.outcomeUnknown()) {
                leaveToBroker(record, "The broker writes the dead letter, without the cause, because this member cannot: " + e.getMessage());
                return;
            }
            if (record.lock().isHeld()) {
                record.lock().awaitDeadLetter();
            } else {
                verdicts.put(Position.of(record), verdict);
                record.lock().releaseWithBackoff(backoffMs(record)); // counted, so that the next acquisition finds the verdict
            }
            postpone(List.of(record), "Writing the dead letter to " + topic, e, again);
        }
    }

    /** The verdict is remembered, so that the bean is not called again if the group's limit is higher than the bean's. */
    private void leaveToBroker(QueuedRecord record, String consequence) {
        LOG.log(Level.ERROR, "Share group " + groupId() + " cannot process " + record.record() + ". " + consequence, record.verdict().cause());
        statistics.failed(record.verdict().cause());
        verdicts.put(Position.of(record), record.verdict());
        record.lock().releaseWithBackoff(0);
    }

    private void postpone(List<QueuedRecord> records, String attempt, Throwable cause, List<QueuedRecord> again) {
        QueuedRecord first = records.get(0);
        statistics.postponed(cause);
        ClientException denial = AccessFailures.among(cause);
        String obstacle = denial != null ? denial.accessFailure() : first.postponements() + 1 == WARN_AT_POSTPONEMENT ? attempt : null;
        if (obstacle != null && !obstacle.equals(loggedObstacle)) {
            loggedObstacle = obstacle;
            LOG.log(Level.WARNING, attempt + " is not possible for " + first.record() + " in share group " + groupId()
                    + ". The record stays locked and is retried, which does not count as a delivery: " + cause.getMessage(), cause);
        }
        long delayMs = config.postponementMs(first.postponements());
        retry(records, delayMs, again);
    }

    private static void retry(List<QueuedRecord> records, long delayMs, List<QueuedRecord> again) {
        for (QueuedRecord record : records) {
            if (record.lock().isHeld()) {
                record.lock().keep();
                if (delayMs > 0) {
                    record.postpone(delayMs);
                }
                again.add(record);
            } else if (record.verdict() == null) { // in a transaction that has not committed, or lost
                record.lock().releaseUncountedAfter(0);
            }
        }
    }

    /** Only the dead letter follows the last delivery. A pause before it could outlast the verdict, which this member keeps in memory. */
    private int backoffAfterDeliveryMs(QueuedRecord record) {
        return record.deliveryCount() >= deadLetterCount() - 1 ? 0 : backoffMs(record);
    }

    private int backoffMs(QueuedRecord record) {
        return (int) config.redeliveryDelayMs(record.deliveryCount());
    }

    private String groupId() {
        return config.consumer().groupId();
    }
}
