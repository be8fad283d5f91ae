package org.milena.broker.log;

import java.nio.file.Path;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * What opening a partition directory found.
 *
 * @param snapshotOffset of the producer snapshot that {@code producers} began with, or -1
 * @param localFrom      the base offset of the first segment if the log has a {@link RemoteMarker}, or 0
 */
record LoadedLog(TopicPartition partition, Path path, Uuid topicId, ConcurrentSkipListMap<Long, LogSegment> segments,
                 LeaderEpochs epochs, ProducerStates producers, long snapshotOffset, long logStartOffset, long logEndOffset, long recoveryPoint,
                 long localFrom, Markers markers) {

    /**
     * What Milena's own files beside the segments say.
     *
     * @param manifest     null if the log has none
     * @param remote       null if the log has none
     * @param hasKeptFiles the log is being copied again
     */
    record Markers(LogManifest manifest, RemoteMarker remote, boolean isDense, boolean hasKeptFiles) {
    }
}
