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
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ClusterGroups;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.StreamsTask;

/** Exposes the operations on consumer groups to components in the same application server. */
@Startup
@Singleton(name = "GroupOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class GroupOperationsBean implements GroupOperations {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private GroupOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().groups();
    }

    @Override
    public CompletionStage<Page<Group>> list(Caller caller, ListQuery query) {
        return operations.list(caller, query);
    }

    @Override
    public CompletionStage<Page<GroupOverview>> overview(Caller caller, GroupQuery query, NameLimits limits) {
        return operations.overview(caller, query, limits);
    }

    @Override
    public CompletionStage<ClusterGroups> clusterOverview(Caller caller, GroupQuery query, NameLimits limits) {
        return operations.clusterOverview(caller, query, limits);
    }

    @Override
    public CompletionStage<Troubles> troubles(Caller caller, NameLimits limits) {
        return operations.troubles(caller, limits);
    }

    @Override
    public CompletionStage<GroupDescription> describe(Caller caller, String group) {
        return operations.describe(caller, group);
    }

    @Override
    public CompletionStage<List<Progress>> progress(Caller caller, String group) {
        return operations.progress(caller, group);
    }

    @Override
    public CompletionStage<List<Progress>> progressOfAllPartitions(Caller caller, String group) {
        return operations.progressOfAllPartitions(caller, group);
    }

    @Override
    public CompletionStage<List<LagHistory>> lagHistories(Caller caller, List<String> groups) {
        return operations.lagHistories(caller, groups);
    }

    @Override
    public CompletionStage<List<GroupListener>> listeners(Caller caller, String group) {
        return operations.listeners(caller, group);
    }

    @Override
    public CompletionStage<RetentionStatus> retention(Caller caller, NameLimits limits) {
        return operations.retention(caller, limits);
    }

    @Override
    public CompletionStage<List<StreamsTask>> tasks(Caller caller, String group) {
        return operations.tasks(caller, group);
    }

    @Override
    public CompletionStage<List<PlannedOffset>> planOffsets(Caller caller, String group, List<PartitionName> partitions, OffsetTarget target) {
        return operations.planOffsets(caller, group, partitions, target);
    }

    @Override
    public CompletionStage<Integer> setOffsets(Caller caller, String group, List<NewOffset> offsets, Members members) {
        return operations.setOffsets(caller, group, offsets, members);
    }

    @Override
    public CompletionStage<List<CommittedOffset>> committedOffsets(Caller caller, String group) {
        return operations.committedOffsets(caller, group);
    }

    @Override
    public CompletionStage<Void> commitOffsets(Caller caller, String group, List<CommittedOffset> offsets) {
        return operations.commitOffsets(caller, group, offsets);
    }

    @Override
    public CompletionStage<Void> forgetOffsets(Caller caller, String group, String topic) {
        return operations.forgetOffsets(caller, group, topic);
    }

    @Override
    public CompletionStage<Void> removeMember(Caller caller, String group, String member) {
        return operations.removeMember(caller, group, member);
    }

    @Override
    public CompletionStage<Void> delete(Caller caller, String group) {
        return operations.delete(caller, group);
    }
}
