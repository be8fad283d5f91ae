package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.Searches;
import org.milena.records.Tails;
import org.milena.records.content.ContentReader;
import org.milena.records.content.SchemaRegistry;

/** What all pages of messages share. Its threads come from the server, and end with the application. */
@ApplicationScoped
public class MessageServices {

    private static final String REGISTRY = "milena.schema.registry.url";

    @EJB
    private RecordOperations records;

    @EJB
    private TopicOperations topics;

    @EJB
    private Configuration configuration;

    @Resource
    private ManagedThreadFactory threads;

    private SchemaRegistry registry;
    private ContentReader reader;
    private Searches searches;
    private Tails tails;

    @PostConstruct
    void start() {
        Configuration.Setting url = configuration.settings().get(REGISTRY);
        registry = url == null || url.value().isBlank() ? null : new SchemaRegistry(url.value(), threads, System::nanoTime);
        reader = new ContentReader(registry);
        searches = new Searches(records, topics, reader, threads);
        tails = new Tails(records, topics, reader);
    }

    @PreDestroy
    void stop() {
        searches.close();
        if (registry != null) {
            registry.close();
        }
    }

    public Searches searches() {
        return searches;
    }

    public Tails tails() {
        return tails;
    }

    public ContentReader reader() {
        return reader;
    }
}
