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

/** Lists the registered brokers with their replicas and segment caches, and unregisters a broker that is stopped and has no replicas. */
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

    /** The brokers that are not running and have no replicas. */
    public List<Member> getRemovable() {
        return getMembers().stream().filter(member -> member.replicas() == 0
                && (member.state() == MemberState.STOPPED || member.state() == MemberState.AWAY)).toList();
    }

    public String state(Member member) {
        return Texts.of("Brokers", "state." + member.state().name());
    }

    /** The kind of the badge that shows the broker's state. A stopped broker is a problem only if it has replicas. */
    public String badge(Member member) {
        return member.state() == MemberState.UP ? "good"
                : member.state() == MemberState.STARTING ? "warn" : member.replicas() > 0 ? "bad" : "neutral";
    }

    /** Returns the percentage of the requested bytes that the cache served, or a dash before the first request. */
    public String hitRate(CacheUse cache) {
        long requested = cache.hitBytes() + cache.missedBytes();
        return requested == 0 ? "–" : Math.round(100.0 * cache.hitBytes() / requested) + "%";
    }

    /** Removes the broker whose id the form submitted. */
    public void remove() {
        int broker = Faces.getRequestParameter("removed", Integer::valueOf, () -> -1);
        Await.result(brokers.unregister(me.caller(), broker));
        notices.done(Texts.of("Brokers", "removed", String.valueOf(broker)), CurrentUrl.of("brokers"));
    }
}
