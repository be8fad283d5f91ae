package org.milena.web.cluster;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.BrokerStorage;
import org.milena.broker.api.operation.TieredStorageStatus.PartitionStorage;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;

/** The sizes and problems of tiered storage, for the pages of the brokers and of a topic. Loaded once per request. */
@Named
@RequestScoped
public class TieredStorage {

    @EJB
    private TopicOperations topics;
    @Inject
    private CurrentUser me;
    @Inject
    private ListParameters parameters;

    private TieredStorageStatus cluster;
    private TieredStorageStatus topic;

    /** Covers the topics that the user may see. */
    public TieredStorageStatus getCluster() {
        if (cluster == null) {
            cluster = Await.result(topics.tieredStorage(me.caller(), me.limits()));
        }
        return cluster;
    }

    public Usage getTotal() {
        return getCluster().total();
    }

    /** A page shows only one topic. */
    public TieredStorageStatus ofTopic(String name) {
        if (topic == null) {
            topic = Await.result(topics.tieredStorage(me.caller(), me.limits().and(new NameLimits(name::equals, group -> true))));
        }
        return topic;
    }

    /** The alerts without those of whole brokers. A topic that is not tiered may have some too. */
    public List<Alert> partitionAlerts(String name) {
        return ofTopic(name).alerts().stream().filter(alert -> alert.partitionCount() > 0).toList();
    }

    /** Whether the topic may have displaced records, so that its leaders are worth asking. */
    public boolean concerns(TopicOverview overview) {
        return overview.tiered() != null || !partitionAlerts(overview.name()).isEmpty();
    }

    /** The topic's partitions on the current page of its table of partitions. */
    public List<PartitionStorage> rows(String name) {
        return ofTopic(name).partitions().stream().skip(parameters.getFrom()).limit(parameters.getSize()).toList();
    }

    /** Whether a topic can be given tiered storage. */
    public boolean isEnabled() {
        return getCluster().brokers().stream().anyMatch(BrokerStorage::enabled);
    }

    /** Whether the broker can use the bucket, in a few words. */
    public String state(BrokerStorage broker) {
        return broker.enabled() && broker.problem() != null ? label(broker.problem())
                : Texts.of("Tiered", broker.enabled() ? "bucket.ok" : "bucket.disabled");
    }

    /** The style of the badge that shows {@link #state}. */
    public String badge(BrokerStorage broker) {
        return broker.problem() != null ? "bad" : broker.enabled() ? "good" : "warn";
    }

    /** A few words for a badge. */
    public String label(ProblemKind kind) {
        return Texts.of("Tiered", "kind." + kind);
    }

    /** The same as {@link #describe}, for templates, which cannot call a static method of a bean. */
    public String text(Alert alert) {
        return describe(alert);
    }

    /** Names what is affected and the effect, followed by the broker's message. */
    public static String describe(Alert alert) {
        String brokers = BrokerNames.of(alert.brokers());
        String examples = String.join(", ", alert.examples()) + (alert.partitionCount() > alert.examples().size() ? ", …" : "");
        String text = alert.partitionCount() == 0 ? Texts.of("Tiered", "alert.brokers", brokers)
                : Texts.of("Tiered", "alert." + alert.kind(), Format.count(alert.partitionCount()), brokers, examples);
        return alert.message().isEmpty() ? text : text + " " + Texts.of("Tiered", "alert.cause", alert.message());
    }
}
