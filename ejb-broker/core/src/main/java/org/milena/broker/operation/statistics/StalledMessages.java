package org.milena.broker.operation.statistics;

import static org.milena.protocol.schema.StalledFollowerSchemas.BROKER;
import static org.milena.protocol.schema.StalledFollowerSchemas.FOLLOWERS;
import static org.milena.protocol.schema.StalledFollowerSchemas.LEADER;
import static org.milena.protocol.schema.StalledFollowerSchemas.PARTITION;
import static org.milena.protocol.schema.StalledFollowerSchemas.REASON;
import static org.milena.protocol.schema.StalledFollowerSchemas.RESPONSE;
import static org.milena.protocol.schema.StalledFollowerSchemas.STALLED_MS;
import static org.milena.protocol.schema.StalledFollowerSchemas.TOPIC;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.replication.ReplicaManager;

/** Reads and writes the response to ListStalledFollowers. */
public final class StalledMessages {

    /** A reason may quote an exception, and a string on the wire holds at most 32,767 bytes. */
    private static final int MAX_REASON_CHARS = 1_000;

    private StalledMessages() {
    }

    /** This broker's own. */
    public static List<StalledFollower> local(ReplicaManager replicas) {
        return replicas.stalledReplicas().stream().map(each -> new StalledFollower(
                new Partition(each.partition().topic(), each.partition().partition()), replicas.broker(), each.leader(),
                each.reason().substring(0, Math.min(each.reason().length(), MAX_REASON_CHARS)), Duration.ofMillis(each.stalledMs()))).toList();
    }

    public static Struct response(List<StalledFollower> followers) {
        Struct response = new Struct(RESPONSE);
        return response.set(FOLLOWERS.name, followers.stream().map(each -> response.instance(FOLLOWERS.name)
                .set(TOPIC.name, each.partition().topic()).set(PARTITION.name, each.partition().index()).set(BROKER.name, each.broker())
                .set(LEADER.name, each.leader()).set(REASON.name, each.reason()).set(STALLED_MS.name, each.duration().toMillis())).toArray());
    }

    static List<StalledFollower> followers(Struct response) {
        return Arrays.stream(response.getArray(FOLLOWERS.name)).map(each -> (Struct) each).map(each -> new StalledFollower(
                new Partition(each.getString(TOPIC.name), each.getInt(PARTITION.name)), each.getInt(BROKER.name), each.getInt(LEADER.name),
                each.getString(REASON.name), Duration.ofMillis(each.getLong(STALLED_MS.name)))).toList();
    }
}
