package org.milena.broker.cluster;

import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * The state of the cluster, as read from the metadata store at one moment.
 *
 * @param controller      the id of the controller; -1 if there is none
 * @param controllerEpoch increases with each new controller; 0 before the first
 * @param changeNumber    a counter in the store that increases with each change of topics, partitions and configs, in commit order
 * @param level           the cluster's {@linkplain Membership#LEVEL feature level}. All brokers support it and may rely on its features, because a
 *                        broker with a lower level cannot join
 * @param members         the registered brokers, sorted by id
 * @param storeTimeMs     the wall clock of the store's machine; present only in the result of a heartbeat to a store that has one
 */
public record ClusterView(int controller, long controllerEpoch, long changeNumber, int level, List<Member> members, OptionalLong storeTimeMs) {

    public ClusterView(int controller, long controllerEpoch, long changeNumber, int level, List<Member> members) {
        this(controller, controllerEpoch, changeNumber, level, members, OptionalLong.empty());
    }

    /**
     * Checks that a broker may join the cluster. Must be called before the broker touches anything that other brokers have written.
     *
     * @param supportedLevel the feature level of the broker's build
     * @throws UnsupportedVersionException if the cluster already uses a higher level; the message gives the remedy
     */
    public void ensureLevelSupported(int supportedLevel) {
        if (supportedLevel < level) {
            throw new UnsupportedVersionException("This release is too old to join the cluster: the cluster uses feature level " + level
                    + ", and this release supports level " + supportedLevel + ". Install the release that the other brokers run");
        }
    }
}
