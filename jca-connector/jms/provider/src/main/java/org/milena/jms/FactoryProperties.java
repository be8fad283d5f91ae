package org.milena.jms;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.milena.client.ClientConfig;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.security.SecurityConfig;

/** The JavaBean properties of the connection factories. A change applies to the connections that are created afterwards. Empty text means not set. */
public abstract class FactoryProperties implements Serializable {

    private static final long serialVersionUID = 1L;

    static final String BOOTSTRAP_SERVERS = "bootstrap.servers";

    private static final int DEFAULT_TRANSACTION_TIMEOUT_MS = 60_000;

    /** The topic's {@code max.message.bytes} is the limit that counts. */
    private static final int MAX_REQUEST_BYTES = 100 << 20;

    private String bootstrapServers;
    private String clientConfigFile;
    private final HashMap<String, String> clientProperties = new HashMap<>();
    private String userName;
    private String password;
    private String clientId;
    private String allowedPackages;
    private String resourceManager;
    private int transactionTimeoutMs = DEFAULT_TRANSACTION_TIMEOUT_MS;

    FactoryProperties() {
    }

    FactoryProperties(String bootstrapServers) {
        this.bootstrapServers = orNull(bootstrapServers);
    }

    /**
     * Reads the config file, and applies the other properties over it.
     *
     * @param user null for the configured one
     * @throws IllegalArgumentException naming the property that is wrong
     */
    final synchronized ClientSettings settings(String user, String userPassword) {
        Map<String, String> config = SecurityConfig.override(clientConfigFile == null ? Map.of() : SecurityConfig.read(Path.of(clientConfigFile)),
                clientProperties);
        String servers = bootstrapServers != null ? bootstrapServers : config.get(BOOTSTRAP_SERVERS);
        if (servers == null) {
            throw new IllegalArgumentException("Set bootstrapServers, or " + BOOTSTRAP_SERVERS + " in clientConfigFile");
        }
        if (resourceManager != null && resourceManager.contains(ResourceManager.SEPARATOR)) {
            throw new IllegalArgumentException("resourceManager must not contain " + ResourceManager.SEPARATOR);
        }
        SecurityConfig security = SecurityConfig.of(config);
        String name = user != null ? user : userName;
        if (name != null && security.usesSasl()) {
            security = security.withPassword(name, Objects.requireNonNullElse(user != null ? userPassword : password, ""));
        }
        ClientConfig usual = ClientConfig.DEFAULT;
        ClientConfig client = new ClientConfig(config.getOrDefault("client.id", "milena-jms"),
                number(config, "request.timeout.ms", usual.requestTimeoutMs()), number(config, "delivery.timeout.ms", usual.deliveryTimeoutMs()),
                number(config, "retry.backoff.ms", usual.retryBackoffMs()), number(config, "metadata.max.age.ms", usual.metadataMaxAgeMs()),
                number(config, "max.request.size", MAX_REQUEST_BYTES), ClientConfig.compression(config.get("compression.type")));
        return new ClientSettings(Endpoint.parse(servers), security, client, resourceManager, transactionTimeoutMs,
                name != null && !security.usesSasl());
    }

    private static int number(Map<String, String> config, String key, int otherwise) {
        try {
            return config.containsKey(key) ? Integer.parseInt(config.get(key).strip()) : otherwise;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(key + " must be a number, not \"" + config.get(key) + "\"", e);
        }
    }

    private static String orNull(String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    public synchronized String getBootstrapServers() {
        return bootstrapServers;
    }

    /** Brokers as {@code host:port}, separated by commas. */
    public synchronized void setBootstrapServers(String servers) {
        bootstrapServers = orNull(servers);
    }

    public synchronized String getClientConfigFile() {
        return clientConfigFile;
    }

    /** The path of a Kafka client's properties file, with TLS and SASL settings. */
    public synchronized void setClientConfigFile(String path) {
        clientConfigFile = orNull(path);
    }

    /** Kafka client configs, which override those of the file. There is no getter, because they may hold secrets. */
    public synchronized void setClientProperties(Map<String, String> properties) {
        clientProperties.clear();
        clientProperties.putAll(properties);
    }

    public synchronized String getUserName() {
        return userName;
    }

    /** For PLAIN and SCRAM, where the application passes no credentials. */
    public synchronized void setUserName(String name) {
        userName = orNull(name);
    }

    public synchronized void setPassword(String secret) {
        password = secret;
    }

    public synchronized String getClientID() {
        return clientId;
    }

    /** The JMS client id, which only one connection at a time can have. */
    public synchronized void setClientID(String id) {
        clientId = orNull(id);
    }

    public synchronized String getAllowedPackages() {
        return allowedPackages;
    }

    /** The packages and classes, separated by commas, that an ObjectMessage may deserialize besides the JDK's value types. */
    public synchronized void setAllowedPackages(String packages) {
        allowedPackages = orNull(packages);
    }

    public synchronized String getResourceManager() {
        return resourceManager;
    }

    /** The name by which XA recovery finds this process' branches: the same after a restart, and no other running process'. */
    public synchronized void setResourceManager(String name) {
        resourceManager = orNull(name);
    }

    public synchronized int getTransactionTimeoutMs() {
        return transactionTimeoutMs;
    }

    /** After this time the broker rolls back a transaction that has begun to write. That is usually at its commit. */
    public synchronized void setTransactionTimeoutMs(int millis) {
        if (millis < 1) {
            throw new IllegalArgumentException("transactionTimeoutMs must be at least 1, not " + millis);
        }
        transactionTimeoutMs = millis;
    }
}
