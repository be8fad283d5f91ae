package org.milena.broker.controller.context;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * All brokers of the cluster as of the last heartbeat, including the offline ones, which the metadata image omits. Empty on a standalone broker.
 * Logs each loss and return of another broker, on every broker, so that the event is recorded even if it is the controller that fails.
 *
 * <p>Updated on the serial executor, read by any thread.
 */
public final class RegisteredBrokers implements FeatureGate {

    private static final System.Logger LOG = System.getLogger(RegisteredBrokers.class.getName());

    private static final List<Address> UNKNOWN_ADDRESS = List.of(new Address("", "", -1));

    private final int self;
    /** Null before the first heartbeat. */
    private volatile ClusterView view;
    private volatile boolean clustered;
    private volatile List<BrokerImage> all = List.of();
    private Map<Integer, Member> live = Map.of();

    public RegisteredBrokers(int self) {
        this.self = self;
    }

    /** A broker that is stopped or starting registers no address: it is listed with the last one seen here, or with an empty host and port -1. */
    public List<BrokerImage> all() {
        return all;
    }

    /** Empty on a standalone broker, and before the first heartbeat. */
    public Optional<ClusterView> view() {
        return Optional.ofNullable(view);
    }

    /** The brokers that keep the cluster from using a feature of this release that needs {@code level}; see {@link Membership#LEVEL}. */
    public List<Integer> olderThan(int level) {
        ClusterView now = view;
        if (now == null || now.level() >= level) {
            return List.of();
        }
        int own = now.members().stream().filter(member -> member.id() == self).mapToInt(Member::level).findAny().orElse(level);
        return now.members().stream().filter(member -> member.level() < Math.min(own, level)).map(Member::id).toList();
    }

    @Override
    public List<Integer> olderBrokers(Feature feature) {
        return olderThan(feature.level());
    }

    @Override
    public boolean isFinal(Feature feature) {
        ClusterView now = view;
        return now == null ? !clustered : now.level() >= feature.level();
    }

    /** The broker joins a cluster, whose level is unknown until the first heartbeat. */
    public void join() {
        clustered = true;
    }

    public void update(ClusterView next, Map<Integer, Member> nowLive) {
        if (view != null) {
            live.values().stream().filter(was -> was.id() != self && !isSameStart(was, nowLive.get(was.id())))
                    .forEach(was -> logLoss(was, find(next, was.id())));
            nowLive.values().stream().filter(now -> now.id() != self && !isSameStart(now, live.get(now.id()))).forEach(this::logReturn);
        }
        all = next.members().stream().map(this::image).toList();
        view = next;
        live = nowLive;
    }

    private BrokerImage image(Member member) {
        if (!member.addresses().isEmpty()) {
            return new BrokerImage(member.id(), member.addresses(), member.rack(), member.incarnation(), member.security());
        }
        return all.stream().filter(known -> known.id() == member.id()).findAny()
                .map(known -> new BrokerImage(member.id(), known.addresses(), member.rack(), member.incarnation(), known.security()))
                .orElseGet(() -> new BrokerImage(member.id(), UNKNOWN_ADDRESS, member.rack(), member.incarnation()));
    }

    private static boolean isSameStart(Member member, Member other) {
        return other != null && other.incarnation() == member.incarnation();
    }

    private static Member find(ClusterView in, int broker) {
        return in.members().stream().filter(member -> member.id() == broker).findAny().orElse(null);
    }

    private static void logLoss(Member was, Member now) {
        if (now != null && now.state() == Member.State.STOPPED) {
            LOG.log(Level.INFO, "Broker {0} is offline: it is shutting down", String.valueOf(was.id()));
            return;
        }
        String reason;
        if (now == null) {
            reason = "it is no longer registered";
        } else if (!isSameStart(was, now)) {
            reason = "it is restarting";
        } else if (now.state() == Member.State.STARTING) {
            reason = "it cannot reach any other broker";
        } else {
            reason = "its port refuses connections, or it has sent no heartbeat for milena.broker.session.timeout.ms";
        }
        LOG.log(Level.WARNING, "Broker {0} is offline: {1}. In-sync replicas on other brokers take over its partitions. Check its log and its "
                + "network", String.valueOf(was.id()), reason);
    }

    private void logReturn(Member now) {
        Member was = find(view, now.id());
        String reason = was == null ? "it has joined the cluster"
                : isSameStart(now, was) && !was.addresses().isEmpty() ? "it is reachable again" : "it has started";
        LOG.log(Level.INFO, "Broker {0} is online: {1}", String.valueOf(now.id()), reason);
    }
}
