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
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations.NewTopic;

/** The operations on JMS destinations, for the console and other applications in the server. */
@Startup
@Singleton(name = "JmsOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class JmsOperationsBean implements JmsOperations {

    @Inject
    Parts parts;

    private JmsOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().jms();
    }

    @Override
    public CompletionStage<Page<Queue>> queues(Caller caller, ListQuery query) {
        return operations.queues(caller, query);
    }

    @Override
    public CompletionStage<Page<Topic>> topics(Caller caller, ListQuery query) {
        return operations.topics(caller, query);
    }

    @Override
    public boolean hasDestinations(Caller caller) {
        return operations.hasDestinations(caller);
    }

    @Override
    public Optional<Destination> destination(Caller caller, String topic) {
        return operations.destination(caller, topic);
    }

    @Override
    public Optional<Destination> queueOfGroup(Caller caller, String group) {
        return operations.queueOfGroup(caller, group);
    }

    @Override
    public Optional<Definition> subscriptionOfGroup(Caller caller, String group) {
        return operations.subscriptionOfGroup(caller, group);
    }

    @Override
    public String withJmsNames(String text) {
        return operations.withJmsNames(text);
    }

    @Override
    public String topicOf(String name) {
        return operations.topicOf(name);
    }

    @Override
    public CompletionStage<Destination> create(Caller caller, boolean queue, NewTopic topic) {
        return operations.create(caller, queue, topic);
    }
}
