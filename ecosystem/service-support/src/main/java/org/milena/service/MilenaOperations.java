package org.milena.service;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.common.config.services.ServiceKeys;

/** Translates between {@link ServiceOperations} and the maps of a Milena broker, local or remote. */
final class MilenaOperations implements ServiceOperations {

    private static final System.Logger LOG = System.getLogger(MilenaOperations.class.getName());

    private final ServiceKind kind;
    private final BrokerLink broker;
    private final String listener;
    private final Optional<URI> registryUrl;
    /** The operator's client properties, such as a key store for a listener that requires client certificates. */
    private final Map<String, String> overrides;
    private final JobLogins jobLogins = new JobLogins((operation, job) -> call(operation, "job", job));
    private volatile Supplier<ServiceStatus> registered;
    /** Of the latest {@link ClientAccess}. */
    private volatile String bootstrapServers;

    MilenaOperations(ServiceSettings settings, BrokerLink broker) {
        kind = settings.kind();
        this.broker = broker;
        listener = settings.values().getString(ServiceKeys.LISTENER);
        registryUrl = Urls.setting(settings, ServiceKeys.REGISTRY_URL);
        overrides = settings.withPrefix(ServiceKeys.CLIENT_PREFIX);
        // They would replace the login of every user.
        overrides.keySet().stream().filter(key -> key.startsWith("sasl.") || key.equals("security.protocol")).findFirst().ifPresent(key -> {
            throw new ConfigException(settings.fullKey(ServiceKeys.CLIENT_PREFIX + key) + " can be set only together with "
                    + settings.fullKey(ServiceKeys.BOOTSTRAP_SERVERS) + ", because a Milena broker provides the logins itself");
        });
    }

    @Override
    public ClientAccess client() {
        return access(null, null);
    }

    @Override
    public ClientAccess client(String grant, String job) {
        return access(Objects.requireNonNull(grant, "grant"), job);
    }

    @Override
    public JobLogins jobLogins() {
        return jobLogins;
    }

    @Override
    public Optional<String> grantOf(String user, String password) {
        return Optional.ofNullable(authenticate(Urls.basic(user, password), sourceAddress()).grant());
    }

    private ClientAccess access(String grant, String job) {
        Map<String, Object> result = call("client", "grant", grant, "job", job, "listener", listener);
        if (Boolean.TRUE.equals(result.get("certificateRequired")) && overrides.keySet().stream().noneMatch(key -> key.startsWith("ssl.keystore."))) {
            throw new BrokerUnavailableException("The broker's listener requires a client certificate. Set " + kind.settingPrefix()
                    + "client.ssl.keystore.location with its type and password, or choose another with " + kind.settingPrefix() + "listener.");
        }
        Map<String, String> properties = new HashMap<>();
        ((Map<?, ?>) result.get("properties")).forEach((key, value) -> properties.put((String) key, String.valueOf(value)));
        if (overrides.keySet().stream().anyMatch(key -> key.startsWith("ssl.truststore."))) {
            properties.keySet().removeIf(key -> key.startsWith("ssl.truststore."));
        }
        properties.putAll(overrides);
        bootstrapServers = properties.get("bootstrap.servers");
        String user = (String) result.get("username");
        String password = (String) result.get("password");
        return new ClientAccess(properties, registryUrl.or(broker::registryUrl).map(url -> new RegistryAccess(url, user, password)),
                ((Number) result.get("replicationFactor")).shortValue(), Optional.of(Urls.basic(user, password)),
                Optional.ofNullable((String) result.get("restoredPoint")));
    }

    @Override
    public Caller authenticate(String authorization, String address) {
        if (authorization == null || authorization.isBlank()) {
            throw new LoginRefusedException("Log in with a user name and a password, or with a token.", Duration.ZERO);
        }
        Map<String, Object> result = call("authenticate", "authorization", authorization, "address", address);
        return caller(result, (String) result.get("grant"));
    }

    @Override
    public Set<String> authorize(String grant, AclOperation operation, ResourceType type, Collection<String> names) {
        return strings(call("authorize", "grant", grant, "operation", operation.name(), "resourceType", type.name(), "names", List.copyOf(names),
                "address", sourceAddress()).get("allowed"));
    }

    private String sourceAddress() {
        return SourceAddress.towards(bootstrapServers != null ? bootstrapServers : client().bootstrapServers());
    }

    @Override
    public Caller userAt(String grant, String address) {
        return caller(call("authorize", "grant", grant, "address", address), grant);
    }

    @Override
    public Caller user(String grant) {
        return caller(call("authorize", "grant", grant), grant);
    }

    @Override
    public void audit(AuditEntry entry) {
        try {
            call("audit", "grant", entry.grant(), "action", entry.action(), "resource", entry.resource(), "address", entry.address(),
                    "before", entry.before(), "after", entry.after(), "error", entry.error(), "message", entry.message(), "origin", entry.origin());
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The next entry cannot be written to the audit log, and is only in this log: {0}", e.getMessage());
            entry.log();
        }
    }

    @Override
    public void register(URI url, Supplier<ServiceStatus> status) {
        registered = status;
        broker.register(url, () -> status.get().toMap(kind));
    }

    @Override
    public Optional<Report> report() {
        return Optional.ofNullable(registered).map(status -> Report.of(kind, status.get()));
    }

    @Override
    public Optional<Report> report(Caller caller) {
        boolean limited = !caller.isAdministrator() && !caller.role().equals("NONE")
                && strings(call("authorize", "grant", caller.grant(), "operation", "DESCRIBE", "resourceType", "TOPIC", "names", List.of(ANY_TOPIC),
                        "address", caller.address()).get("allowed")).isEmpty();
        return limited ? Optional.ofNullable(registered).map(status -> Report.of(kind, status.get().withoutJobs())) : report();
    }

    @Override
    public void close() {
        broker.close();
    }

    /** @param arguments keys and values in turn; a null value is left out */
    private Map<String, Object> call(String operation, Object... arguments) {
        Map<String, Object> map = new HashMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            if (arguments[i + 1] != null) {
                map.put((String) arguments[i], arguments[i + 1]);
            }
        }
        Map<String, Object> result = broker.call(operation, map);
        if (!(result.get("error") instanceof String error)) {
            return result;
        }
        String message = String.valueOf(result.get("message"));
        throw switch (error) {
            case "unauthenticated" -> new LoginRefusedException(message,
                    Duration.ofMillis(result.get("retryAfterMs") instanceof Number millis ? millis.longValue() : 0));
            case "user-gone" -> new UserGoneException(message);
            case "invalid" -> new IllegalArgumentException(message);
            case "forbidden" -> operation.equals("authenticate") ? new LoginRefusedException(message, Duration.ZERO)
                    : new BrokerUnavailableException(message);
            default -> new BrokerUnavailableException(message);
        };
    }

    private static Caller caller(Map<String, Object> result, String grant) {
        return new Caller((String) result.get("name"), (String) result.get("role"), grant, strings(result.get("rights")),
                (String) result.get("origin"), (String) result.get("address"));
    }

    private static Set<String> strings(Object list) {
        Set<String> strings = new LinkedHashSet<>();
        ((Collection<?>) list).forEach(item -> strings.add((String) item));
        return strings;
    }
}
