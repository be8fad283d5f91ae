package org.milena.broker.controller.role;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * What one heartbeat has found in the metadata store.
 *
 * @param live     the brokers that can lead and follow, by id
 * @param ownEpoch the controller epoch if this broker holds it, else 0
 */
record HeartbeatResult(ClusterView view, Map<Integer, Member> live, long ownEpoch) {

    boolean isElected() {
        return ownEpoch > 0;
    }

    /** The live brokers as the metadata image lists them: only those that advertise an address. */
    List<BrokerImage> brokers() {
        return live.values().stream().filter(member -> !member.addresses().isEmpty())
                .map(member -> new BrokerImage(member.id(), member.addresses(), member.rack(), member.incarnation(), member.security())).toList();
    }

    /** The incarnation of each live broker, by id. */
    Map<Integer, Long> incarnations() {
        return live.values().stream().collect(Collectors.toMap(Member::id, Member::incarnation));
    }
}
