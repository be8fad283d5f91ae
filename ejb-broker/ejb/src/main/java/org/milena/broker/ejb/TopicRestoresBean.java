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
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.operation.Caller;

/** The restores of single topics, for the console. */
@Startup
@Singleton(name = "TopicRestores")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TopicRestoresBean implements TopicRestores {

    @Inject
    Parts parts;

    private TopicRestores operations;

    @PostConstruct
    void connect() {
        operations = parts.get(Broker.class).topicRestores();
    }

    @Override
    public CompletionStage<PointTopics> topics(Caller caller, Instant at) {
        return operations.topics(caller, at);
    }

    @Override
    public CompletionStage<Void> start(Caller caller, String point, String topic, String name) {
        return operations.start(caller, point, topic, name);
    }

    @Override
    public CompletionStage<List<Job>> jobs(Caller caller) {
        return operations.jobs(caller);
    }
}
