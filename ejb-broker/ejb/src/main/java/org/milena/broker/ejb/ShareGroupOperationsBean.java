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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;

/** The operations on share groups, for the console and other applications in the server. */
@Startup
@Singleton(name = "ShareGroupOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ShareGroupOperationsBean implements ShareGroupOperations {

    @Inject
    Parts parts;

    private ShareGroupOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().shareGroups();
    }

    @Override
    public CompletionStage<Void> create(Caller caller, String group, List<NewOffset> offsets) {
        return operations.create(caller, group, offsets);
    }

    @Override
    public CompletionStage<List<Status>> status(Caller caller, List<String> groups) {
        return operations.status(caller, groups);
    }

    @Override
    public CompletionStage<QueueStatus> queueStatus(Caller caller, String group) {
        return operations.queueStatus(caller, group);
    }

    @Override
    public CompletionStage<Listing> unfinishedRecords(Caller caller, String group, PartitionName partition, long fromOffset, int maxRecords) {
        return operations.unfinishedRecords(caller, group, partition, fromOffset, maxRecords);
    }

    @Override
    public CompletionStage<KeyWait> deliverNow(Caller caller, String group, PartitionName partition, long offset) {
        return operations.deliverNow(caller, group, partition, offset);
    }

    @Override
    public CompletionStage<Void> moveToDeadLetters(Caller caller, String group, PartitionName partition, long offset) {
        return operations.moveToDeadLetters(caller, group, partition, offset);
    }

    @Override
    public CompletionStage<Void> deleteRecord(Caller caller, String group, PartitionName partition, long offset) {
        return operations.deleteRecord(caller, group, partition, offset);
    }

    @Override
    public CompletionStage<Void> moveRecord(Caller caller, String group, PartitionName partition, long offset, String target) {
        return operations.moveRecord(caller, group, partition, offset, target);
    }

    @Override
    public CompletionStage<List<PendingAcknowledgement>> pendingAcknowledgements(Caller caller, long producerId) {
        return operations.pendingAcknowledgements(caller, producerId);
    }

    @Override
    public CompletionStage<Set<String>> deadLetterTopics(Caller caller) {
        return operations.deadLetterTopics(caller);
    }

    @Override
    public CompletionStage<Map<String, String>> deadLetterTopicsByGroup(Caller caller) {
        return operations.deadLetterTopicsByGroup(caller);
    }

    @Override
    public CompletionStage<List<Setting>> settings(Caller caller, String group) {
        return operations.settings(caller, group);
    }

    @Override
    public CompletionStage<Void> alterSettings(Caller caller, String group, Map<String, String> changes) {
        return operations.alterSettings(caller, group, changes);
    }

    @Override
    public CompletionStage<Void> validateSettings(Caller caller, String group, Map<String, String> changes) {
        return operations.validateSettings(caller, group, changes);
    }
}
