package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.common.Build;

/** The plain objects that the beans hand to each other while they start, each put here by the bean that owns it. */
@ApplicationScoped
public class Parts {

    private final Map<Class<?>, Object> parts = new ConcurrentHashMap<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private boolean failed;

    /** Runs before any part has started, so the log of a failed start also has the version. */
    @PostConstruct
    void logVersion() {
        System.getLogger("org.milena.broker").log(Level.INFO, "Starting Milena {0}", Build.description());
    }

    <T> T put(Class<T> type, T part) {
        parts.put(type, part);
        return part;
    }

    /** @throws NoSuchElementException its owner has not started: an error in the order of the beans */
    <T> T get(Class<T> type) {
        Object part = parts.get(type);
        if (part == null) {
            throw new NoSuchElementException(type.getName());
        }
        return type.cast(part);
    }

    <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(type.cast(parts.get(type)));
    }

    /** A part has started; it is undone at once if another has failed meanwhile, or when one does. */
    synchronized void started(Runnable undoIt) {
        if (failed) {
            undoIt.run();
        } else {
            undo.push(undoIt);
        }
    }

    /** The start has failed: gives back all that was opened, the last first. */
    synchronized void fail() {
        failed = true;
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }
}
