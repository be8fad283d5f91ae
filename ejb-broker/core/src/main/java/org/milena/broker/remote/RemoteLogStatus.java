package org.milena.broker.remote;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The remote log of one replica. The figures are those of the manifest that the broker has seen last, so only a leader's are current.
 *
 * @param isKnown         false until the broker has read the manifest. The remote figures and the lag are 0 until then
 * @param remoteBytes     of the records, without indexes. Some of them may also be on the disk
 * @param lagSegments     closed segments that are not uploaded yet; 0 unless the topic uploads
 * @param garbageObjects  expired objects that are still to be deleted
 * @param remoteOnlyBytes of the remote segments that end below the local start offset
 * @param displaced       empty unless this broker leads
 * @param problem         null if there is none
 */
public record RemoteLogStatus(TopicPartition partition, boolean isLeader, boolean isKnown, long remoteBytes, int remoteSegments, long lagBytes,
                              int lagSegments, int garbageObjects, long remoteOnlyBytes, List<DisplacedRecords> displaced, RemoteProblem problem) {
}
