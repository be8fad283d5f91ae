package org.milena.service;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.services.ServiceKeys;

/**
 * The operations for a cluster that has none, such as Apache Kafka. All clients use the properties that the operator has configured, and the
 * REST API has one login, an administrator's. Without a configured password, every request is refused.
 */
final class KafkaOperations implements ServiceOperations {

    private static final System.Logger LOG = System.getLogger(KafkaOperations.class.getName());

    private final ServiceSettings settings;
    private final ClientAccess access;
    private final Caller administrator;
    private final Optional<String> password;
    private volatile Supplier<ServiceStatus> registered;

    KafkaOperations(ServiceSettings settings) {
        this.settings = settings;
        ConfigValues values = settings.values();
        Map<String, String> properties = new TreeMap<>(settings.withPrefix(ServiceKeys.CLIENT_PREFIX));
        properties.put("bootstrap.servers", values.getString(ServiceKeys.BOOTSTRAP_SERVERS));
        Optional<RegistryAccess> registry = Urls.setting(settings, ServiceKeys.REGISTRY_URL)
                .map(url -> new RegistryAccess(url, values.getString(ServiceKeys.REGISTRY_USER), values.getString(ServiceKeys.REGISTRY_PASSWORD)));
        String name = values.getString(ServiceKeys.ADMIN_USER);
        password = settings.find(ServiceKeys.ADMIN_PASSWORD);
        access = new ClientAccess(properties, registry, (short) -1, password.map(secret -> Urls.basic(name, secret)));
        administrator = new Caller(name, Caller.ADMINISTRATOR, "0:" + name, Set.of(Caller.VIEW, Caller.QUERY, Caller.MANAGE, Caller.ADMINISTER));
    }

    @Override
    public ClientAccess client() {
        return access;
    }

    @Override
    public ClientAccess client(String grant, String job) {
        return access;
    }

    @Override
    public Caller authenticate(String authorization, String address) {
        if (password.isEmpty()) {
            throw new LoginRefusedException("No login is configured. Set " + settings.fullKey(ServiceKeys.ADMIN_PASSWORD) + ".", Duration.ZERO);
        }
        if (authorization == null) {
            throw new LoginRefusedException("Log in with a user name and a password.", Duration.ZERO);
        }
        String[] given = authorization.strip().split("\\s+", 2);
        String expected = Urls.basic(administrator.name(), password.get()).substring("Basic ".length());
        if (given.length < 2 || !given[0].equalsIgnoreCase("Basic") || !MessageDigest.isEqual(bytes(given[1]), bytes(expected))) {
            LOG.log(Level.INFO, "Refused a login to milena-{0} from {1}", settings.kind().id(), address);
            throw new LoginRefusedException("The user name or the password is wrong.", Duration.ZERO);
        }
        return new Caller(administrator.name(), administrator.role(), administrator.grant(), administrator.rights(), "REST", address);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The cluster itself enforces the ACLs of the configured login. */
    @Override
    public Set<String> authorize(String grant, AclOperation operation, ResourceType type, Collection<String> names) {
        return new LinkedHashSet<>(names);
    }

    @Override
    public Caller user(String grant) {
        return administrator;
    }

    @Override
    public void audit(AuditEntry entry) {
        entry.log();
    }

    @Override
    public void register(URI url, Supplier<ServiceStatus> status) {
        registered = status;
    }

    @Override
    public Optional<Report> report() {
        return Optional.ofNullable(registered).map(status -> Report.of(settings.kind(), status.get()));
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
