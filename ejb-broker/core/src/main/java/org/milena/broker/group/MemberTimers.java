package org.milena.broker.group;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.milena.broker.coordinator.Result;
import org.milena.broker.coordinator.ShardTimer;

/**
 * The timeouts of the members of consumer, share or Streams groups on one shard. A member that misses one is removed. The timers are not stored, so
 * each protocol starts them again when the shard is loaded. Only the shard's executor calls this class.
 */
public final class MemberTimers {

    private static final String SESSION = "session";
    private static final String REVOCATION = "revocation";
    private static final String JOIN = "join";
    private static final String SYNC = "sync";
    private static final List<String> ALL = List.of(SESSION, REVOCATION, JOIN, SYNC);

    /** Removes a member that has missed a timeout, if it is still in the group. */
    @FunctionalInterface
    public interface Remover {
        Result<Void> remove(String groupId, String memberId, String reason);
    }

    private final ShardTimer timer;
    private final String protocol;
    private final Remover remover;

    /** @param protocol distinguishes these timers from those of the other protocols on the shard */
    public MemberTimers(ShardTimer timer, String protocol, Remover remover) {
        this.timer = timer;
        this.protocol = protocol;
        this.remover = remover;
    }

    /** Starts the session timeout again. */
    public void session(String groupId, String memberId, int timeoutMs, Supplier<String> reason) {
        timer.schedule(key(SESSION, groupId, memberId), timeoutMs, () -> remover.remove(groupId, memberId, reason.get()));
    }

    /**
     * Starts the time in which the member must give up its revoked partitions or tasks.
     *
     * @param isPending whether the member still owes this revocation when the time is up
     */
    public void revocation(String groupId, String memberId, int timeoutMs, String reason, BooleanSupplier isPending) {
        timer.schedule(key(REVOCATION, groupId, memberId), timeoutMs,
                () -> isPending.getAsBoolean() ? remover.remove(groupId, memberId, reason) : Result.of(null));
    }

    public void cancelRevocation(String groupId, String memberId) {
        timer.cancel(key(REVOCATION, groupId, memberId));
    }

    /** Starts the time in which a classic member of a consumer group must send JoinGroup, unless it is running already. */
    public void join(String groupId, String memberId, int timeoutMs) {
        String key = key(JOIN, groupId, memberId);
        if (!timer.isScheduled(key)) {
            timer.schedule(key, timeoutMs, () -> remover.remove(groupId, memberId, "it did not join within its rebalance timeout"));
        }
    }

    public void cancelJoin(String groupId, String memberId) {
        timer.cancel(key(JOIN, groupId, memberId));
    }

    /** Starts the time in which a classic member of a consumer group must send SyncGroup. */
    public void sync(String groupId, String memberId, int timeoutMs) {
        timer.schedule(key(SYNC, groupId, memberId), timeoutMs,
                () -> remover.remove(groupId, memberId, "it did not sync within its rebalance timeout"));
    }

    public void cancelSync(String groupId, String memberId) {
        timer.cancel(key(SYNC, groupId, memberId));
    }

    public void cancelAll(String groupId, String memberId) {
        ALL.forEach(timeout -> timer.cancel(key(timeout, groupId, memberId)));
    }

    /** The length keeps apart ids that contain the separator. */
    private String key(String timeout, String groupId, String memberId) {
        return protocol + "-" + timeout + ":" + groupId.length() + ":" + groupId + ":" + memberId;
    }
}
