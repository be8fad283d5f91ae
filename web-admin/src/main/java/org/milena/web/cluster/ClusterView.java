package org.milena.web.cluster;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerSummary;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/** The throughput, listeners and certificates of all brokers, loaded once per request. */
@Named
@RequestScoped
public class ClusterView {

    @EJB
    private ClusterMonitoring monitoring;
    @EJB
    private GroupOperations groups;
    @Inject
    private CurrentUser me;

    private CompletionStage<ByBroker<BrokerSummary>> summaries;

    /** Starts the request without waiting for it, so that the waits of a page for a hung broker overlap. */
    public void preload() {
        if (summaries == null) {
            summaries = monitoring.summaries(me.caller());
        }
    }

    public ByBroker<BrokerSummary> summaries() {
        preload();
        return Await.result(summaries);
    }

    public List<MissingBroker> getMissing() {
        return summaries().missing();
    }

    /** Returns the brokers that are missing from a topic's size and throughput. Earlier releases do report these. */
    public List<MissingBroker> getUnreachable() {
        return getMissing().stream().filter(broker -> broker.reason() != Reason.EARLIER_RELEASE).toList();
    }

    /** Like {@link #getUnreachable}, with the brokers whose group coordinator is loading or offline. */
    public List<MissingBroker> getWithoutGroups() {
        preload();
        GroupQuery none = new GroupQuery(new ListQuery("", 0, 0), "", GroupQuery.Order.NAME, false, GroupQuery.Kind.ALL);
        List<MissingBroker> coordinators = Await.result(groups.clusterOverview(me.caller(), none, me.limits())).missing();
        List<MissingBroker> unreachable = getUnreachable();
        return Stream.concat(unreachable.stream(),
                coordinators.stream().filter(each -> unreachable.stream().noneMatch(named -> named.id() == each.id()))).toList();
    }

    /** Returns a broker's latest sample; null if the broker is missing or has only just started. */
    public Sample latest(int broker) {
        BrokerSummary summary = summaries().values().get(broker);
        return summary == null || summary.traffic().isEmpty() ? null : summary.traffic().get(summary.traffic().size() - 1);
    }

    public List<CertificateRow> getCertificates() {
        return CertificateRow.of(summaries());
    }
}
