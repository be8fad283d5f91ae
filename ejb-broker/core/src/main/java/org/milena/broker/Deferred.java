package org.milena.broker;

import java.util.Optional;

/** A component that is referenced before it is started. It is set once, and any thread may read it. */
final class Deferred<T> {

    private final String name;
    private volatile T value;

    /** @param name of the component, for the error message */
    Deferred(String name) {
        this.name = name;
    }

    void set(T started) {
        value = started;
    }

    /** @throws IllegalStateException the component has not been started */
    T get() {
        T started = value;
        if (started == null) {
            throw new IllegalStateException("The broker has not started its " + name + " yet");
        }
        return started;
    }

    Optional<T> ifStarted() {
        return Optional.ofNullable(value);
    }
}
