package org.milena.client;

import java.io.IOException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;

/**
 * A connection to one broker for command-line tools. Each call sends one request and waits for its response for {@code request.timeout.ms}; nothing
 * is retried or rerouted. Thread-safe.
 */
public final class AdminConnection implements AutoCloseable {

    private final BrokerConnection connection;
    private final int timeoutMs;

    private AdminConnection(BrokerConnection connection, int timeoutMs) {
        this.connection = connection;
        this.timeoutMs = timeoutMs;
    }

    /**
     * @param software is reported in ApiVersions, and decides which private APIs the broker lists
     * @throws ClientException if the broker is unreachable or does not speak Kafka's protocol; the cause chain has the I/O error
     */
    public static AdminConnection open(Dialer dialer, Endpoint endpoint, ClientSoftware software, ClientConfig config) throws ClientException {
        try {
            Deadline deadline = Deadline.after(config.requestTimeoutMs());
            BrokerConnection connection = BrokerConnection.open(endpoint, dialer.open(endpoint), dialer.login(), software, config, deadline);
            return new AdminConnection(connection, config.requestTimeoutMs());
        } catch (IOException e) {
            throw ClientException.unreachable(endpoint + " is unreachable: " + e.getMessage(), e);
        }
    }

    public Endpoint endpoint() {
        return connection.endpoint();
    }

    /** Apache Kafka serves no private API, and closes the connection if it receives one. */
    public boolean serves(PrivateApiKey api) {
        return connection.serves(api);
    }

    public ApiMessage call(ApiKeys api, short version, ApiMessage request) throws ClientException {
        return connection.send(api, version, request).await(Deadline.after(timeoutMs));
    }

    public <R extends ApiMessage> R call(ApiMessage request, Class<R> responseType) throws ClientException {
        return connection.send(request, responseType).await(Deadline.after(timeoutMs));
    }

    @Override
    public void close() {
        connection.close();
    }
}
