package org.milena.broker.api.service;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;

/** The services that use this broker. A parameter {@code service} is {@link #CONNECT} or {@link #SQL}. Thread-safe. */
public interface Services {

    String CONNECT = "connect";
    String SQL = "sql";

    /**
     * A service that is deployed in this application server.
     *
     * @param url    of its REST API
     * @param status its state and metrics. It runs the service's code, so callers must expect it to fail
     */
    record Registration(String url, Supplier<Map<String, Object>> status) {
    }

    /** Empty if the service is not deployed in this application server. */
    Optional<Registration> registration(String service);

    /** A context that trusts this application server's certificate, if the service is deployed here and has that HTTPS URL. May block. */
    default Optional<SSLContext> tls(String service, URI url) {
        return Optional.empty();
    }

    /** The value of {@code milena.connect.url} or {@code milena.sql.url}, for a service on another server. */
    Optional<String> configuredUrl(String service);

    /**
     * The value of an Authorization header that the service accepts for a minute as a login of the caller.
     *
     * @throws OperationException if the caller is no stored user, or the metadata database is unavailable at the first use of a service
     */
    String authorization(Caller caller, String service);

    /** Which of {@code view}, {@code query}, {@code manage} and {@code administer} the caller has on the service. */
    Set<String> rights(Caller caller, String service);

    /**
     * Runs a service operation for a service on another server. May block.
     *
     * @return the result; a failure has the members {@code error} and {@code message}
     * @throws OperationException if the caller is no administrator
     */
    Map<String, Object> call(Caller caller, String service, String operation, Map<String, Object> arguments);
}
