package org.milena.broker.replication;

import java.util.List;
import org.apache.kafka.common.Uuid;

/** The controller's ear: what became of the logs that the metadata asks a broker for. Called on any thread; must only hand over. */
public interface PartitionReports {

    /**
     * One partition's log.
     *
     * @param broker      that has it
     * @param latestEpoch in which it was written to; -1 when it never was
     * @param failure     why it is not open; null when it is
     */
    record Opened(int broker, Uuid topicId, int partition, int latestEpoch, Throwable failure) {
    }

    /** These partitions can be led, or can not. */
    void opened(List<Opened> logs);

    /**
     * What was deleted of a topic is gone.
     *
     * @param broker   that has nothing of it any more
     * @param complete false: some of it was in no log directory, and may come to light with a disk that is not mounted now
     * @param failure  why some of it is still there; or null
     */
    void removed(int broker, Uuid topicId, boolean complete, Throwable failure);
}
