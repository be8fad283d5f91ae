package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.ReconciliationRequest;

/**
 * Changes the {@link Reconciliation} of tiered partitions outside an election, on a standalone broker or the controller. An instance makes one
 * transaction, on the {@linkplain AdminContext#serial serial executor}. It throws {@link NotControllerException} if the store has other states.
 */
public final class Reconciliations {

    private static final System.Logger LOG = System.getLogger(Reconciliations.class.getName());

    private final AdminContext context;
    private final boolean isStandalone;
    private final Map<Uuid, List<PartitionImage>> changed = new HashMap<>();
    private final List<PartitionUpdate> updates = new ArrayList<>();

    public Reconciliations(AdminContext context, boolean isStandalone) {
        this.isStandalone = isStandalone;
        this.context = context;
    }

    /** Returns one result for each request. A partition may appear only once. */
    public List<Errors> apply(List<ReconciliationRequest> requests) {
        List<Errors> results = new ArrayList<>();
        requests.forEach(request -> results.add(add(request)));
        commit();
        return results;
    }

    /** While a reconciliation is due, only the leader's log changes. So the other replicas have to catch up before they can be elected again. */
    private Errors add(ReconciliationRequest request) {
        TopicImage topic = context.image().topic(request.topicId());
        if (topic == null || request.partition() < 0 || request.partition() >= topic.partitions().size()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        PartitionImage now = changed.getOrDefault(topic.id(), topic.partitions()).get(request.partition());
        if (now.leader() != request.leader() || now.leaderEpoch() != request.leaderEpoch() || request.nextEpoch() < now.leaderEpoch()
                || now != topic.partitions().get(request.partition())) {
            return Errors.FENCED_LEADER_EPOCH;
        }
        boolean isAlone = now.reconciliation().isDue() || request.next().isDue();
        add(topic, now, new PartitionRow(now.index(), now.leader(), request.nextEpoch(), now.replicas(), isAlone ? List.of(now.leader()) : now.isr(),
                isAlone ? List.of() : now.eligible(), now.version() + 1, now.reassignment(), request.next()));
        if (isAlone) {
            LOG.log(Level.INFO, "Partition {0}-{1,number,#} {2} remote storage. Its leader epoch is now {3,number,#}", topic.name(), now.index(),
                    request.next().isDue() ? "has to be reconciled with" : "is reconciled with", request.nextEpoch());
        }
        return Errors.NONE;
    }

    /** Returns the topic afterwards. Leaders and epochs stay. */
    public TopicImage change(TopicImage topic, Function<PartitionImage, Reconciliation> next) {
        for (PartitionImage now : topic.partitions()) {
            if (!next.apply(now).equals(now.reconciliation())) {
                add(topic, now, new PartitionRow(now.index(), now.leader(), now.leaderEpoch(), now.replicas(), now.isr(), now.eligible(),
                        now.version() + 1, now.reassignment(), next.apply(now)));
            }
        }
        commit();
        return context.image().topic(topic.id());
    }

    private void add(TopicImage topic, PartitionImage now, PartitionRow next) {
        updates.add(new PartitionUpdate(topic.id(), next, now.version()));
        changed.computeIfAbsent(topic.id(), id -> new ArrayList<>(topic.partitions())).set(now.index(), MetadataImages.partition(next));
    }

    private void commit() {
        if (updates.isEmpty()) {
            return;
        }
        if (!context.store().updatePartitions(updates)) {
            if (isStandalone) {
                reload();
            }
            throw new NotControllerException("The partition states in the metadata database differ from those of this controller");
        }
        context.cache().publish(MetadataImages.with(context.image(), changed.entrySet().stream()
                .map(each -> MetadataImages.withPartitions(context.image().topic(each.getKey()), each.getValue())).toList()));
    }

    /** An earlier write without a response was stored, and a standalone broker has no other occasion to read that. */
    private void reload() {
        context.cache().publish(MetadataImages.with(context.image(), context.store().load().topics().stream()
                .filter(row -> changed.containsKey(row.id())).map(MetadataImages::topic).map(stored -> {
                    TopicImage topic = context.image().topic(stored.id());
                    return MetadataImages.withPartitions(topic, topic.partitions().stream().map(now -> now.leader() < 0
                            ? stored.partitions().get(now.index()).withoutLeader() : stored.partitions().get(now.index())).toList());
                }).toList()));
    }
}
