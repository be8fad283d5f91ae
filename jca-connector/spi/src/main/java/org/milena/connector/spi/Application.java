package org.milena.connector.spi;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;

/**
 * The topics, senders and listeners of one module. Each has properties, which the module's config overrides by its name. A method throws
 * {@link IllegalArgumentException} for a mistake, with the cause and the remedy. Thread-safe.
 */
public interface Application {

    /** Creates the topic unless it exists, at once or when its broker is available. */
    void declareTopic(String name, Map<String, String> properties);

    Channel openSender(String name, Type valueType, Map<String, String> properties);

    /** Checks the listener. It gets records after {@link #start}, once all modules of the application have started. */
    Subscription subscribe(Listener listener);

    /**
     * The keys by which the module's config overrides properties, wherever the listener or sender is.
     *
     * @param kind listener or sender
     */
    default List<String> overrideKeys(String kind, String name) {
        return List.of();
    }

    /** The keys by which the module's config sets defaults for all its listeners and senders. */
    default List<String> defaultKeys() {
        return List.of();
    }

    void start();

    /** Ends all deliveries for good, and waits for those in progress. Senders keep working. */
    void stopListeners();

    /** Waits for the deliveries in progress, and releases everything. Idempotent. */
    void close();
}
