package org.milena.web.brokers;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.BrokerOperations.Member;
import org.milena.broker.api.operation.BrokerOperations.MemberState;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * Lists the brokers that are registered in the cluster, with their replica counts and the statistics of their caches of log segments. The operations
 * API calls such a broker a {@link Member}; it has nothing to do with the members of a consumer group. The page can also unregister a broker that is
 * not running and has no replicas.
 */
@Named
@RequestScoped
public class MembersPage {

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private List<Member> members;

    public List<Member> getMembers() {
        if (members == null) {
            members = Await.result(brokers.members(me.caller()));
        }
        return members;
    }

    /** Returns the brokers that can be unregistered: they have no replicas, and were shut down ({@code STOPPED}) or went offline ({@code AWAY}). */
    public List<Member> getRemovable() {
        return getMembers().stream().filter(broker -> broker.replicas() == 0
                && (broker.state() == MemberState.STOPPED || broker.state() == MemberState.AWAY)).toList();
    }

    public List<Integer> runningIds() {
        return getMembers().stream().filter(broker -> broker.state() == MemberState.UP).map(Member::id).toList();
    }

    /** Returns the broker's state as display text in the user's language. */
    public String state(Member broker) {
        return Texts.of("Brokers", "state." + broker.state().name());
    }

    /** Returns the style of the badge that shows the broker's state. A broker that is not running is a problem only if it has replicas. */
    public String badge(Member broker) {
        return broker.state() == MemberState.UP ? "good"
                : broker.state() == MemberState.STARTING ? "warn" : broker.replicas() > 0 ? "bad" : "neutral";
    }

    /** Returns display text: the percentage of the requested bytes that the cache served, or a dash before the first request. */
    public String hitRate(CacheUse cache) {
        long requested = cache.hitBytes() + cache.missedBytes();
        return requested == 0 ? "–" : Math.round(100.0 * cache.hitBytes() / requested) + "%";
    }

    /** Unregisters the broker whose id is in the form field {@code removed}. Without that field the id is -1, which matches no broker. */
    public void remove() {
        int brokerId = Faces.getRequestParameter("removed", Integer::valueOf, () -> -1);
        Await.result(brokers.unregister(me.caller(), brokerId));
        notices.addAndRedirect(Texts.of("Brokers", "removed", String.valueOf(brokerId)), CurrentUrl.of("brokers"));
    }
}
