package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.Searches;
import org.milena.records.Tails;
import org.milena.records.content.ContentReader;
import org.milena.web.messages.MessageSchemas;

/**
 * The services that all message pages share: {@link Searches}, {@link Tails} (which follow a topic to show new messages as they arrive) and the
 * decoding of keys and values. Searches run on threads of the application server and are stopped with the application.
 */
@ApplicationScoped
public class MessageServices {

    @EJB
    private RecordOperations records;

    @EJB
    private TopicOperations topics;

    @Inject
    private MessageSchemas schemas;

    @Resource
    private ManagedThreadFactory threads;

    private ContentReader reader;
    private Searches searches;
    private Tails tails;

    @PostConstruct
    void start() {
        reader = schemas.reader();
        searches = new Searches(records, topics, reader, threads);
        tails = new Tails(records, topics, reader);
    }

    @PreDestroy
    void stop() {
        searches.close();
    }

    public Searches searches() {
        return searches;
    }

    public Tails tails() {
        return tails;
    }

    /** Returns the reader that decodes the keys and values of a topic. */
    public ContentReader reader(String topic) {
        return reader.forTopic(topic);
    }
}
