package org.milena.broker.ejb;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * Passes on the calls of the services in this application server, and keeps the callbacks that they register. A service of an earlier release
 * registers none. Thread-safe.
 */
final class LocalServices implements BiFunction<String, Map<String, Object>, Map<String, Object>> {

    private static final System.Logger LOG = System.getLogger(LocalServices.class.getName());

    private final BiFunction<String, Map<String, Object>, Map<String, Object>> operations;
    private final Map<String, Map<String, Object>> registrations = new ConcurrentHashMap<>();

    LocalServices(BiFunction<String, Map<String, Object>, Map<String, Object>> operations) {
        this.operations = operations;
    }

    @Override
    public Map<String, Object> apply(String name, Map<String, Object> arguments) {
        Map<String, Object> result = operations.apply(name, arguments);
        if (name.endsWith("/register") && !result.containsKey("error")) {
            registrations.put(serviceOf(name), arguments);
        } else if (name.endsWith("/unregister")) {
            registrations.remove(serviceOf(name));
        }
        return result;
    }

    private static String serviceOf(String name) {
        return name.substring(0, name.indexOf('/'));
    }

    @SuppressWarnings("unchecked")
    Optional<SSLContext> tls(String service, URI url) {
        return registrations.getOrDefault(service, Map.of()).get("tls") instanceof Function<?, ?> tls
                ? ((Function<URI, Optional<SSLContext>>) tls).apply(url) : Optional.empty();
    }

    /** Returns when the services have stopped their jobs. Each limits the time that it takes. */
    void stop() {
        registrations.forEach((service, registration) -> {
            if (registration.get("stop") instanceof Runnable stop) {
                try {
                    stop.run();
                    LOG.log(Level.INFO, "milena-{0} has stopped before the broker", service);
                } catch (RuntimeException | LinkageError e) {
                    LOG.log(Level.WARNING, "milena-" + service + " did not stop before the broker. Its jobs resume from their last commits.", e);
                }
            }
        });
        registrations.clear();
    }
}
