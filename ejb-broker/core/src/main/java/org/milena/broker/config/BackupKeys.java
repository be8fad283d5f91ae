package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.BYTES_PER_SECOND;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The static broker configs of recovery points. {@link ObjectStoreKeys} says where their bucket is. */
public final class BackupKeys {

    public static final String INTERVAL_MS = "milena.backup.interval.ms";
    public static final String RETENTION_MS = "milena.backup.retention.ms";
    public static final String VERIFY_RATE = "milena.backup.verify.bytes.per.second";

    /** Lets a time be added without an overflow. */
    private static final long MAX_MS = Long.MAX_VALUE / 8;
    private static final long MARGIN_MS = 600_000;

    private BackupKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.key(INTERVAL_MS, Type.LONG, "0", Scope.BROKER).atLeast(0).in(MILLISECONDS)
                .add("How often the cluster writes a recovery point to the bucket of milena.remote.url, for example 10000. 0 turns the backup "
                        + "off. It must be the same on all brokers.");
        keys.key(RETENTION_MS, Type.LONG, "604800000", Scope.BROKER).atLeast(1).in(MILLISECONDS)
                .add("How far back the cluster can be restored. Deleted records and topics stay in the bucket at least as long. It must be the "
                        + "same on all brokers.");
        keys.key(VERIFY_RATE, Type.LONG, "10485760", Scope.BROKER).atLeast(0).in(BYTES_PER_SECOND)
                .add("How fast the controller reads the newest recovery point back from the bucket, once a day. 0 turns that off. It must be the "
                        + "same on all brokers.");
    }

    public static boolean isEnabled(BrokerConfig config) {
        return intervalMs(config) > 0;
    }

    public static long intervalMs(BrokerConfig config) {
        return Math.min(config.longValue(INTERVAL_MS), MAX_MS);
    }

    /**
     * How long tiered storage keeps an object for the points that may name it. Those go on until a new leader has read the latest manifest, or a
     * cluster has noticed its fence. So the margin does not shrink with the delay for readers.
     */
    public static long keepMs(BrokerConfig config) {
        long delayMs = Math.min(config.longValue(RemoteStorageKeys.DELETE_DELAY_MS), MAX_MS);
        return retentionMs(config) + intervalMs(config) + Math.max(delayMs, Math.min(retentionMs(config), MARGIN_MS));
    }

    /** 0 if the cluster does not verify its points. */
    public static long verifyRate(BrokerConfig config) {
        return config.longValue(VERIFY_RATE);
    }

    public static long retentionMs(BrokerConfig config) {
        return Math.min(config.longValue(RETENTION_MS), MAX_MS);
    }
}
