package org.milena.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.OutboundRecord;

/**
 * How far a copy from outside of Kafka has come. The position is a group's offset for the first partition of the target topic, and is committed in
 * the transaction of the records, so a copy that continues from it loses and repeats nothing. Each transaction is a branch that is committed in one
 * phase, because Milena flushes those. Used by one thread.
 */
public final class CopyProgress {

    private final Cluster cluster;
    private final ServerProcess process;
    private final ResourceManager manager;
    private final GroupMember member;
    private final String topic;
    private final int timeoutMs;

    /**
     * @param name      the group, and the prefix of the transactional ids. The broker refuses a second running process with this name
     * @param timeoutMs {@code transaction.timeout.ms}
     */
    public CopyProgress(Cluster cluster, String name, String topic, int timeoutMs) {
        this.cluster = cluster;
        this.process = ServerProcess.current(name);
        this.manager = new ResourceManager(process, Uuid.randomUuid().toString());
        this.member = GroupMember.none(name);
        this.topic = topic;
        this.timeoutMs = timeoutMs;
    }

    /** Aborts what an earlier process has left open, waits until no position is undecided, and returns the committed one, or null. */
    public GroupOffset recover() throws ClientException {
        Deadline deadline = Deadline.after(cluster.config().deliveryTimeoutMs());
        GroupOffsets offsets = new GroupOffsets(new GroupCoordinator(cluster, member.groupId()));
        for (int attempt = 0; ; attempt++) {
            try {
                new Predecessors(process).rollBack(cluster, deadline);
                return offsets.committed(member, firstPartition(deadline), deadline);
            } catch (ClientException e) {
                deadline.pause(e.retriable() ? cluster.config().backoff(attempt) : 0);
                if (!e.retriable() || deadline.over()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Commits the records together with the position after them. The broker has the position before the commit is requested, so {@link #recover}
     * waits for any transaction that can still commit. After a failure, only that method tells which position counts.
     */
    public void commit(List<OutboundRecord> records, GroupOffset position) throws ClientException {
        try {
            Branch branch = manager.begin(cluster, BranchXid.local(Uuid.randomUuid().toString().getBytes(StandardCharsets.US_ASCII)), timeoutMs);
            try {
                branch.send(records);
                branch.sendOffsets(member, Map.of(firstPartition(Deadline.after(cluster.config().deliveryTimeoutMs())), position));
            } catch (ClientException e) {
                rollBack(branch, e);
                throw e;
            }
            manager.commit(cluster, branch.xid(), true);
        } catch (XAException e) {
            throw ClientException.of(e.getMessage(), Errors.INVALID_TXN_STATE);
        }
    }

    private void rollBack(Branch branch, ClientException cause) {
        try {
            manager.rollback(cluster, branch.xid());
        } catch (XAException e) {
            cause.addSuppressed(e); // the next process aborts it
        }
    }

    private TopicIdPartition firstPartition(Deadline deadline) throws ClientException {
        return new TopicIdPartition(cluster.topic(topic, deadline).id(), 0, topic);
    }
}
