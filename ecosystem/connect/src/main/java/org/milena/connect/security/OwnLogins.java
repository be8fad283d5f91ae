package org.milena.connect.security;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.SaslConfigs;
import org.milena.service.LoginRefusedException;
import org.milena.service.ServiceOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the stored users whose passwords a source connector's config has for its clients. An exactly-once source needs the offsets topic and
 * transactional ids with reserved names, which no ordinary login may use, so these clients get that user's login for this job instead. Thread-safe.
 */
final class OwnLogins {

    private static final Logger LOG = LoggerFactory.getLogger(OwnLogins.class);
    private static final String BOOTSTRAP = "bootstrap.servers";

    private record Verified(Optional<String> grant, long atNanos) {
    }

    private final ServiceOperations operations;
    private final Set<String> brokers;
    /** By the JAAS config. Refusals are kept too, because the herder's repeated reads would otherwise lock the user out. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    OwnLogins(ServiceOperations operations, Map<String, String> workerConfig) {
        this.operations = operations;
        this.brokers = addresses(workerConfig.get(BOOTSTRAP));
    }

    /** The grants by the prefix of the client. A login for another cluster is never tried on this one. */
    Map<String, String> grants(String connector, Map<String, String> config) {
        verified.values().removeIf(known -> System.nanoTime() - known.atNanos() > CreatorLogins.FRESH.toNanos());
        Map<String, String> grants = new HashMap<>();
        for (String prefix : ConfigPolicy.OVERRIDES) {
            String jaas = config.get(prefix + SaslConfigs.SASL_JAAS_CONFIG);
            if (jaas != null && (!ConfigPolicy.hasOwnCluster(config, prefix) || brokers.containsAll(addresses(config.get(prefix + BOOTSTRAP))))) {
                verified.computeIfAbsent(jaas, text -> new Verified(verify(connector, text), System.nanoTime())).grant()
                        .ifPresent(grant -> grants.put(prefix, grant));
            }
        }
        return grants;
    }

    /** Any other login is left to the listener, which may know it as a super user. */
    private Optional<String> verify(String connector, String jaas) {
        Map<String, ?> options = ConfigPolicy.parseJaas(jaas).getOptions();
        if (!(options.get("username") instanceof String user && options.get("password") instanceof String password)) {
            return Optional.empty();
        }
        try {
            return CreatorLogins.patiently(() -> operations.grantOf(user, password));
        } catch (LoginRefusedException e) {
            LOG.warn("The source connector {} can run only if its own login is a super user's, because it is not that of a stored user: {}",
                    connector, e.getMessage());
            return Optional.empty();
        }
    }

    private static Set<String> addresses(String list) {
        return Arrays.stream(String.valueOf(list).split(",")).map(String::strip).collect(Collectors.toSet());
    }
}
