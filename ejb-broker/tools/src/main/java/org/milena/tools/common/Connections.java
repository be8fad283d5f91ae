package org.milena.tools.common;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.milena.client.AdminConnection;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.Endpoint;
import org.milena.client.SocketIo;
import org.milena.client.security.SecurityConfig;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;

/** Opens a tool's connections to Milena brokers, and explains their failures. */
public final class Connections implements AutoCloseable {

    private static final String SECURITY_HINT = ". Check security.protocol in --command-config";

    private final List<HostPort> bootstrap;
    private final ClientConfig config;
    private final SocketIo sockets;

    /** @param timeoutMs for each response */
    public Connections(List<HostPort> bootstrap, int timeoutMs, SecurityConfig security) {
        ClientConfig defaults = ClientConfig.DEFAULT;
        this.bootstrap = List.copyOf(bootstrap);
        this.sockets = new SocketIo(List.of(), task -> new Thread(task, "milena-transactions-io").start(), security);
        this.config = new ClientConfig(ClientSoftware.TRANSACTIONS_TOOL.softwareName(), timeoutMs, timeoutMs, defaults.retryBackoffMs(),
                defaults.metadataMaxAgeMs(), defaults.maxRequestBytes());
    }

    public AdminConnection open(HostPort address) throws ToolException {
        AdminConnection broker;
        try {
            Endpoint endpoint = new Endpoint(Endpoint.UNKNOWN, address.host(), address.port());
            broker = AdminConnection.open(sockets, endpoint, ClientSoftware.TRANSACTIONS_TOOL, config);
        } catch (ClientException e) {
            if (e.isAccessFailure()) {
                throw new ToolException(e.getMessage());
            }
            Throwable cause = rootCause(e);
            boolean unreachable = cause instanceof ConnectException || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException || cause instanceof TimeoutException;
            throw new ToolException(unreachable ? "Cannot connect to " + address + ": " + describe(cause)
                    : address + " does not respond with the Kafka protocol" + SECURITY_HINT);
        }
        if (!broker.serves(PrivateApiKey.OPERATE_XA_BRANCHES)) {
            broker.close();
            throw new ToolException(address + " does not support this command: it is not a Milena broker, or runs an earlier release");
        }
        return broker;
    }

    /** Connects to the first bootstrap server that responds. */
    public AdminConnection any() throws ToolException {
        List<String> failures = new ArrayList<>();
        for (HostPort each : bootstrap) {
            try {
                return open(each);
            } catch (ToolException e) {
                failures.add(e.getMessage());
            }
        }
        throw new ToolException(String.join("; ", failures));
    }

    public static HostPort address(AdminConnection broker) {
        return new HostPort(broker.endpoint().host(), broker.endpoint().port());
    }

    /** @param remedy tells how to find out whether a request without a response took effect */
    public ToolException failure(AdminConnection broker, Exception error, String remedy) {
        Throwable cause = rootCause(error);
        if (cause instanceof RuntimeException) {
            return new ToolException(address(broker) + " sent a response that cannot be parsed: " + cause);
        }
        return new ToolException(address(broker) + " did not respond: " + describe(cause) + ". " + remedy + SECURITY_HINT);
    }

    private static Throwable rootCause(Throwable error) {
        return error.getCause() == null ? error : rootCause(error.getCause());
    }

    private String describe(Throwable cause) {
        if (cause instanceof UnknownHostException) {
            return "the host is unknown";
        }
        if (cause instanceof TimeoutException) {
            return "timed out after " + config.requestTimeoutMs() + " ms";
        }
        return cause instanceof EOFException ? "the connection was closed" : String.valueOf(cause.getMessage());
    }

    @Override
    public void close() {
        sockets.close();
    }
}
