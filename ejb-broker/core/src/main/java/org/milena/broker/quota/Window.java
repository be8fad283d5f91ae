package org.milena.broker.quota;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.milena.broker.config.BrokerConfig;

/** The time over which a rate is measured: a number of samples of equal length. */
record Window(int samples, int sampleSeconds) {

    /** @param prefix of the two keys, such as {@code quota.window.} */
    static Window of(BrokerConfig config, String prefix) {
        return new Window(config.intValue(prefix + "num"), config.intValue(prefix + "size.seconds"));
    }

    int sampleMs() {
        return (int) Math.min(Integer.MAX_VALUE, sampleSeconds * 1000L);
    }

    long millis() {
        return (long) samples * sampleMs();
    }

    /** The length of the completed samples, which is the shortest time that a rate is averaged over. */
    long completeSeconds() {
        return (long) Math.max(1, samples - 1) * sampleSeconds;
    }

    MetricConfig metricConfig() {
        return new MetricConfig().samples(samples).timeWindow(sampleSeconds, TimeUnit.SECONDS);
    }
}
