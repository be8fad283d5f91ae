package org.milena.broker.network;

/** Applies quotas to connections and their requests. Thread-safe. */
public interface Throttler {

    Throttler NONE = new Throttler() { };
}
