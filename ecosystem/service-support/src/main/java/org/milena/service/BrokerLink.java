package org.milena.service;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The way to a Milena broker's service operations, which take and return maps of JDK types. */
interface BrokerLink extends AutoCloseable {

    /**
     * Returns the operation's result, which has the keys {@code error} and {@code message} if it failed.
     *
     * @throws BrokerUnavailableException if the broker cannot be reached
     */
    Map<String, Object> call(String operation, Map<String, Object> arguments);

    /** The URL of that broker's schema registry. */
    Optional<URI> registryUrl();

    /** See {@link ServiceOperations#register}. */
    void register(URI url, Supplier<Map<String, Object>> status);

    @Override
    void close();
}
