package org.milena.broker.handler.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ShareSessionLimitReachedException;
import org.apache.kafka.common.errors.ShareSessionNotFoundException;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.share.SharePartition;
import org.milena.broker.share.SharePartitions;
import org.milena.protocol.selector.Selector;

/**
 * The share sessions of this broker, one per group and member. A session belongs to the connection of its latest request. It ends with that
 * connection, and the member's locks are then released at once. Thread-safe.
 */
public final class ShareSessions {

    private static final Logger LOG = System.getLogger(ShareSessions.class.getName());

    static final int INITIAL_EPOCH = 0;
    static final int FINAL_EPOCH = -1;
    /** Clients need one session per connection. This keeps a single connection from taking all of the broker's sessions. */
    private static final int MAX_PER_CONNECTION = 100;
    private static final int MAX_MEMBER_ID_LENGTH = 255;

    private final SharePartitions partitions;
    private final IntSupplier maxSessions;
    private final FeatureGate features;
    private final Map<ShareSession.Key, ShareSession> sessions = new ConcurrentHashMap<>();
    /** An entry stays until its connection closes, so that each connection is watched once. */
    private final Map<String, List<ShareSession>> byConnection = new HashMap<>();
    /** From a refusal until a tenth of the sessions is free again. */
    private boolean atLimit;

    /** @param maxSessions {@code group.share.max.share.sessions} */
    public ShareSessions(SharePartitions partitions, IntSupplier maxSessions, FeatureGate features) {
        this.partitions = partitions;
        this.maxSessions = maxSessions;
        this.features = features;
    }

    public int count() {
        return sessions.size();
    }

    static ShareSession.Key key(String groupId, String memberId) {
        if (groupId == null || groupId.isEmpty()) {
            throw new InvalidRequestException("The group id must not be empty");
        }
        if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH) {
            throw new InvalidRequestException("The member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters");
        }
        return new ShareSession.Key(groupId, memberId);
    }

    /** Null if there is no such session, or if it has no selector. */
    Selector selectorOf(ShareSession.Key key) {
        ShareSession session = sessions.get(key);
        return session == null ? null : session.selector();
    }

    void requireFeature() {
        features.require(Feature.SHARE_GROUPS, "Fetching for a share group");
    }

    /** Opens a session. If it replaces one, the member keeps its locks. */
    ShareSession open(RequestContext context, ShareSession.Key key) {
        requireFeature();
        ShareSession session = new ShareSession(key, partitions.configOf(key.groupId()));
        ShareSession replaced;
        synchronized (this) {
            replaced = sessions.get(key);
            if (replaced == null && sessions.size() >= maxSessions.getAsInt()) {
                warnOfLimit(context);
                throw new ShareSessionLimitReachedException("The broker has " + sessions.size() + " share sessions (group.share.max.share.sessions)");
            }
            if (replaced == null && byConnection.getOrDefault(context.connectionId(), List.of()).size() >= MAX_PER_CONNECTION) {
                throw new ShareSessionLimitReachedException("A connection cannot have more than " + MAX_PER_CONNECTION + " share sessions");
            }
            if (replaced != null) {
                remove(replaced);
            }
            sessions.put(key, session);
        }
        if (replaced != null) {
            for (SharePartition share : replaced.close()) {
                session.mayLockIn(share);
                share.stopFollowing(key.memberId());
            }
        }
        attach(context, session);
        return session;
    }

    /** Once each time that the limit is reached. */
    private void warnOfLimit(RequestContext refused) {
        if (!atLimit) {
            atLimit = true;
            String group = sessions.keySet().stream().collect(Collectors.groupingBy(ShareSession.Key::groupId, Collectors.counting())).entrySet()
                    .stream().max(Map.Entry.comparingByValue()).map(most -> most.getKey() + " has " + most.getValue()).orElse("-");
            LOG.log(Level.WARNING, ("The broker has " + sessions.size() + " share sessions, of which group " + group + ". Further consumers, such as "
                    + "one at " + refused.clientAddress() + ", get no records. Close consumers, or raise group.share.max.share.sessions.")
                    .replaceAll("\\p{Cntrl}", " "));
        }
    }

    /** Returns the session of a later request. With the final epoch it is removed, and the caller must close it. */
    ShareSession resume(RequestContext context, ShareSession.Key key, int epoch) {
        ShareSession session = sessions.get(key);
        if (session == null) {
            throw new ShareSessionNotFoundException("Member " + key.memberId() + " has no share session at this broker");
        }
        if (epoch == FINAL_EPOCH) {
            remove(session);
        } else {
            session.advance(epoch);
            if (!context.connectionId().equals(session.connectionId())) {
                attach(context, session);
            }
        }
        return session;
    }

    private void attach(RequestContext context, ShareSession session) {
        String connectionId = context.connectionId();
        boolean watched;
        synchronized (this) {
            if (sessions.get(session.key()) != session) {
                return;
            }
            detach(session);
            watched = byConnection.containsKey(connectionId);
            byConnection.computeIfAbsent(connectionId, id -> new ArrayList<>(1)).add(session);
            session.setConnectionId(connectionId);
        }
        if (!watched) {
            context.onDisconnect(() -> disconnected(connectionId));
        }
    }

    private void detach(ShareSession session) {
        List<ShareSession> ofConnection = byConnection.get(session.connectionId());
        if (ofConnection != null) {
            ofConnection.remove(session);
        }
    }

    private synchronized void remove(ShareSession session) {
        sessions.remove(session.key(), session);
        detach(session);
        atLimit &= sessions.size() >= maxSessions.getAsInt() - maxSessions.getAsInt() / 10;
    }

    private void disconnected(String connectionId) {
        List<ShareSession> ended;
        synchronized (this) {
            ended = byConnection.remove(connectionId);
            ended.forEach(this::remove);
        }
        ended.forEach(ShareSession::closeAndRelease);
    }
}
