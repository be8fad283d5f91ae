package org.milena.broker.testing;

import java.util.concurrent.ThreadFactory;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.Disk;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.TransactionMarkers;

/** The platform of an {@link EmbeddedBroker}: transaction markers are late, passwords are cheap to hash, and the bucket can fail. */
final class TestPlatform extends JvmPlatform {

    private final FaultyBucket bucket = new FaultyBucket();
    private volatile long markerDelayMs = EmbeddedBroker.MARKER_DELAY_MS;

    TestPlatform(ThreadFactory threads, BrokerClock clock, Disk disk) {
        super(threads, clock, disk);
    }

    void delayMarkers(long delayMs) {
        markerDelayMs = delayMs;
    }

    FaultyBucket bucket() {
        return bucket;
    }

    @Override
    public ObjectStore openObjectStore(BrokerConfig config, Resources resources) {
        return resources.add(bucket.wrap(super.openObjectStore(config, resources)));
    }

    @Override
    public TransactionMarkers intercept(TransactionMarkers markers, Timer timer) {
        return new DelayedMarkers(markers, timer, () -> markerDelayMs);
    }

    @Override
    public int passwordIterations() {
        return EmbeddedBroker.PASSWORD_ITERATIONS;
    }
}
