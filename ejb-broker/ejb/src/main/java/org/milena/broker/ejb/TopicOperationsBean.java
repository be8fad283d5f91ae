package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DisplacedStatus;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicQuery;

/** Exposes the operations on topics to components in the same application server. */
@Startup
@Singleton(name = "TopicOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TopicOperationsBean implements TopicOperations {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private TopicOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().topics();
    }

    @Override
    public CompletionStage<Page<Topic>> list(Caller caller, ListQuery query) {
        return operations.list(caller, query);
    }

    @Override
    public CompletionStage<Page<TopicOverview>> overview(Caller caller, TopicQuery query, NameLimits limits) {
        return operations.overview(caller, query, limits);
    }

    @Override
    public CompletionStage<TopicDescription> describe(Caller caller, String topic) {
        return operations.describe(caller, topic);
    }

    @Override
    public CompletionStage<List<Follower>> followersBehind(Caller caller, String topic) {
        return operations.followersBehind(caller, topic);
    }

    @Override
    public CompletionStage<Void> create(Caller caller, NewTopic topic) {
        return operations.create(caller, topic);
    }

    @Override
    public CompletionStage<Void> delete(Caller caller, String topic) {
        return operations.delete(caller, topic);
    }

    @Override
    public CompletionStage<Void> addPartitions(Caller caller, String topic, int total) {
        return operations.addPartitions(caller, topic, total);
    }

    @Override
    public CompletionStage<List<Setting>> settings(Caller caller, String topic) {
        return operations.settings(caller, topic);
    }

    @Override
    public CompletionStage<Void> alterSettings(Caller caller, String topic, Map<String, String> changes) {
        return operations.alterSettings(caller, topic, changes);
    }

    @Override
    public CompletionStage<Void> electLeader(Caller caller, String topic, int partition, boolean unclean) {
        return operations.electLeader(caller, topic, partition, unclean);
    }

    @Override
    public CompletionStage<ReplicaPlan> planReplicas(Caller caller, Collection<String> topics) {
        return operations.planReplicas(caller, topics);
    }

    @Override
    public CompletionStage<ReplicaPlan> addReplicas(Caller caller, Collection<String> topics) {
        return operations.addReplicas(caller, topics);
    }

    @Override
    public CompletionStage<TopicOverview> summary(Caller caller, String topic) {
        return operations.summary(caller, topic);
    }

    @Override
    public CompletionStage<Map<Integer, Long>> partitionSizes(Caller caller, String topic) {
        return operations.partitionSizes(caller, topic);
    }

    @Override
    public CompletionStage<TieredStorageStatus> tieredStorage(Caller caller, NameLimits limits) {
        return operations.tieredStorage(caller, limits);
    }

    @Override
    public CompletionStage<DisplacedStatus> displaced(Caller caller, String topic) {
        return operations.displaced(caller, topic);
    }

    @Override
    public CompletionStage<RecordCursor> exportDisplaced(Caller caller, String topic, int partition, String id) {
        return operations.exportDisplaced(caller, topic, partition, id);
    }

    @Override
    public CompletionStage<Void> discardDisplaced(Caller caller, String topic, int partition, String id) {
        return operations.discardDisplaced(caller, topic, partition, id);
    }

    @Override
    public CompletionStage<Set<String>> authorizedOperations(Caller caller, String topic) {
        return operations.authorizedOperations(caller, topic);
    }

    @Override
    public CompletionStage<TopicDefaults> defaults(Caller caller) {
        return operations.defaults(caller);
    }

    @Override
    public CompletionStage<Void> validateSettings(Caller caller, String topic, Map<String, String> changes) {
        return operations.validateSettings(caller, topic, changes);
    }
}
