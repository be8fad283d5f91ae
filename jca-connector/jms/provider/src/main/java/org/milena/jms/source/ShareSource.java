package org.milena.jms.source;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.AcquiredRecord;
import org.milena.client.ClientException;
import org.milena.client.JmsDestination;
import org.milena.client.RecordLock;
import org.milena.jms.error.JmsErrors;

/** One consumer's use of a {@link ShareReceiver}. */
final class ShareSource implements MessageSource {

    private static final long NO_PROBE = 0;

    /** Joins or starts the receiver for the same records. */
    @FunctionalInterface
    interface Opener {

        ShareReceiver open() throws JMSException;
    }

    private final Opener opener;
    private final Runnable available;
    private final AtomicReference<ClientException> failure = new AtomicReference<>();
    private final AtomicBoolean atLockLimit = new AtomicBoolean();
    private volatile ShareReceiver receiver;
    private volatile UnitOfWork unit = () -> this;
    private volatile long probe = NO_PROBE;
    private volatile RecordLock lastAccepted;

    ShareSource(Opener opener, Runnable available) throws JMSException {
        this.opener = opener;
        this.available = available;
        this.receiver = opener.open();
    }

    JmsDestination destination() {
        return receiver.destination();
    }

    @Override
    public void deliverTo(UnitOfWork consumersUnit) {
        unit = consumersUnit;
    }

    @Override
    public boolean takeLockLimit() {
        return atLockLimit.getAndSet(false);
    }

    /** Replaces a receiver that has ended while this consumer was idle. */
    private ShareReceiver activeReceiver() throws JMSException {
        if (receiver.isDispensed()) {
            synchronized (this) {
                if (receiver.isDispensed()) {
                    receiver = opener.open();
                    probe = probe == NO_PROBE ? NO_PROBE : receiver.nextProbe();
                }
            }
        }
        return receiver;
    }

    /** @param cause null unless the consumer must hear of a failure */
    void wake(ClientException cause, boolean lockLimitReached) {
        atLockLimit.set(lockLimitReached);
        if (cause != null) {
            failure.set(cause);
        }
        available.run();
    }

    @Override
    public Receipt poll() throws JMSException {
        ShareReceiver active = activeReceiver();
        AcquiredRecord taken = active.take(this, active.hasGroups() ? unit.current() : null);
        ClientException cause = failure.getAndSet(null);
        if (taken != null) {
            return new Receipt(this, taken.lock().partition().topicId(), taken.record(), taken.deliveryCount(), taken.lock(), 0);
        }
        if (cause != null && cause.error() == Errors.SHARE_SESSION_LIMIT_REACHED) {
            throw JmsErrors.caused(new ResourceAllocationException("A broker serves no further consumer. Close consumers that wait with selectors of "
                    + "their own, or raise the broker's group.share.max.share.sessions"), cause);
        }
        if (cause != null) {
            throw JmsErrors.of(cause);
        }
        if (active.isDispensed()) {
            available.run();
        } else if (active.hasEnded()) {
            throw new JMSException("The client has been closed");
        }
        return null;
    }

    @Override
    public void cancel() {
        probe = NO_PROBE;
        atLockLimit.set(false);
        receiver.cancel(this);
    }

    @Override
    public boolean fetchesOnDemand() {
        return true;
    }

    @Override
    public void probe() {
        receiver.cancel(this); // so that the next poll wakes the receiver
        probe = receiver.nextProbe();
    }

    /** Whether the receiver still owes this consumer a probe. */
    boolean awaitsProbe() {
        return probe != NO_PROBE && isProbing();
    }

    @Override
    public boolean isProbing() {
        return receiver.isDispensed() ? probe != NO_PROBE : receiver.isProbing(probe);
    }

    @Override
    public ClientException outage() {
        return receiver.outage();
    }

    @Override
    public void accept(Receipt receipt) {
        receipt.lock().accept();
        lastAccepted = receipt.lock();
        receiver.settled(receipt);
        receiver.changed();
    }

    @Override
    public void committed(Receipt receipt) {
        receipt.lock().committed();
        receiver.settled(receipt);
    }

    @Override
    public void redeliver(List<Receipt> receipts, boolean counted) {
        receiver.redeliver(receipts, counted);
    }

    @Override
    public boolean awaitStored(List<Receipt> receipts) {
        receiver.await(() -> receipts.stream().allMatch(receipt -> receipt.lock().isEnded()));
        return receipts.stream().allMatch(receipt -> receipt.lock().isAcknowledged());
    }

    @Override
    public void close() {
        receiver.removeUser(this, lastAccepted);
    }
}
