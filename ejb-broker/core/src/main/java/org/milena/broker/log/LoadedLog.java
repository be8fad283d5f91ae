package org.milena.broker.log;

import java.nio.file.Path;
import java.util.OptionalLong;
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
     * @param manifest null if the log has none
     * @param remote   null if the log has none
     */
    record Markers(LogManifest manifest, RemoteMarker remote, boolean isDense, Doubts doubts) {
    }

    /**
     * Why the log may not be whole.
     *
     * @param hasKeptFiles     the log is being copied again
     * @param suspicion        see {@link LogIntegrity#isSuspect}; null if there is none
     * @param acceptedLoss     see {@link LogIntegrity#acceptedLoss}
     * @param unconfirmedEpoch the latest leader epoch if only a batch's header has it, where no CRC covers it; otherwise -1
     * @param uncomparedFrom   see {@link LogIntegrity#uncomparedFrom}
     */
    record Doubts(boolean hasKeptFiles, String suspicion, OptionalLong acceptedLoss, int unconfirmedEpoch, long uncomparedFrom) {
    }
}
