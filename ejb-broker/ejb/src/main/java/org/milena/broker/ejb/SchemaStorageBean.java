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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.registry.SchemaStorage;

/** The schema registry's access to the broker. */
@Startup
@Singleton(name = "SchemaStorage")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SchemaStorageBean implements SchemaStorage {

    @Inject
    Parts parts;

    private SchemaStorage storage;

    @PostConstruct
    void start() {
        storage = parts.get(Broker.class).schemaStorage();
    }

    @Override
    public Optional<Topic> topic() {
        return storage.topic();
    }

    @Override
    public CompletionStage<Boolean> exists() {
        return storage.exists();
    }

    @Override
    public boolean isUpgradeFinished() {
        return storage.isUpgradeFinished();
    }

    @Override
    public OptionalLong restoreGeneration() {
        return storage.restoreGeneration();
    }

    @Override
    public boolean canRefuseAmbiguous() {
        return storage.canRefuseAmbiguous();
    }

    @Override
    public CompletionStage<Void> create() {
        return storage.create();
    }

    @Override
    public CompletionStage<Void> takeOver(Caller caller) {
        return storage.takeOver(caller);
    }

    @Override
    public CompletionStage<Long> endOffset() {
        return storage.endOffset();
    }

    @Override
    public CompletionStage<RecordPage> read(long offset, int limit) {
        return storage.read(offset, limit);
    }

    @Override
    public CompletionStage<Boolean> append(String topicId, long expectedEnd, List<Entry> entries) {
        return storage.append(topicId, expectedEnd, entries);
    }

    @Override
    public Optional<String> denial(Caller caller, Right right, String subject) {
        return storage.denial(caller, right, subject);
    }

    @Override
    public boolean allows(Caller caller, Right right, String subject) {
        return storage.allows(caller, right, subject);
    }

    @Override
    public void audit(Caller caller, String operation, String subject, String before, String after, String result) {
        storage.audit(caller, operation, subject, before, after, result);
    }
}
