package org.milena.broker.replication;

import java.util.List;
import org.apache.kafka.common.Uuid;

/** Reports to the controller the outcome of creating and deleting a broker's logs. May be called on any thread; implementations must not block. */
public interface PartitionReports {

    /**
     * The outcome of opening or creating one partition's log.
     *
     * @param broker      the broker that hosts the log
     * @param latestEpoch the latest leader epoch in which the log was written to; -1 if it never was
     * @param failure     why the log could not be opened; null if it is open
     */
    record Opened(int broker, Uuid topicId, int partition, int latestEpoch, Throwable failure) {
    }

    /** Reports which logs are open, so that the broker can lead their partitions, and which have failed. */
    void onLogsOpened(List<Opened> logs);

    /**
     * Reports that a broker has deleted its logs of a deleted topic or of deleted partitions, or has failed to.
     *
     * @param complete false if a log was not found or a log directory is offline, so that logs may reappear when a disk is mounted again
     * @param failure  why some logs could not be deleted; null on success
     */
    void onLogsRemoved(int broker, Uuid topicId, boolean complete, Throwable failure);
}
