package org.milena.broker.log;

/**
 * The configs of tiered storage for one log, with Kafka's placeholders resolved: -1 means unlimited, or that a lag is not checked.
 *
 * @param copyLagMs    a closed segment may be uploaded when its newest record is this old, or when {@code copyLagBytes} is reached
 * @param copyLagBytes a closed segment may be uploaded when this many bytes follow it
 */
public record RemoteLogConfig(Mode mode, long localRetentionMs, long localRetentionBytes, long copyLagMs, long copyLagBytes) {

    public static final RemoteLogConfig OFF = new RemoteLogConfig(Mode.OFF, -1, -1, 0, -1);

    /** What {@code remote.storage.enable}, {@code remote.log.copy.disable} and {@code remote.log.delete.on.disable} ask for. */
    public enum Mode {
        /** Nothing is uploaded. A log that has remote records all the same, as after a restore of the metadata, is treated as read-only. */
        OFF,
        /** Closed segments are uploaded, and then deleted by the local retention. */
        COPY,
        /** Remote records are read and expire, but nothing is uploaded. */
        READ_ONLY,
        /** Tiered storage is disabled, and the remote records are to be deleted. */
        DELETE
    }

    /** Whether {@code remote.storage.enable} is true. */
    public boolean isEnabled() {
        return mode == Mode.COPY || mode == Mode.READ_ONLY;
    }
}
