package org.milena.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.ServiceTokens;
import org.milena.broker.authentication.BoundedExecutor;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.kerberos.GssapiMechanism;
import org.milena.broker.authentication.oauth.OAuthBearerMechanism;
import org.milena.broker.authentication.oauth.OAuthBearerMechanism.StoredTokens;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.LoginPolicy;

/** Builds the SASL mechanisms of each listener from {@code sasl.enabled.mechanisms}. It starts nothing for a mechanism that is not enabled. */
final class SaslMechanisms {

    private static final String ENABLED = "sasl.enabled.mechanisms";
    private static final int THREADS = 2;
    private static final int MAX_WAITING_LOGINS = 512;

    private final BrokerContext context;
    private final AccessControl access;
    /** Null until a mechanism needs it. */
    private Executor pool;

    SaslMechanisms(BrokerContext context, AccessControl access) {
        this.context = context;
        this.access = access;
    }

    /** @throws ConfigException an enabled mechanism is not configured completely */
    Authentication authentication() {
        BrokerConfig config = context.config().get();
        Map<String, LoginPolicy> policies = new HashMap<>();
        for (ListenerConfig listener : config.listenerConfigs()) {
            if (listener.usesTls() || listener.usesSasl()) {
                policies.put(listener.name(), policy(listener));
            }
        }
        return new Authentication(policies, new Authentication.Limits(config.intValue("milena.max.unauthenticated.connections"),
                config.intValue("milena.max.unauthenticated.connections.per.ip"), config.intValue("milena.authentication.timeout.ms")),
                context.clock(), new Authentication.ForServices(access.passwordMechanisms().forServices(), access.serviceLogins()::areInUse));
    }

    private LoginPolicy policy(ListenerConfig listener) {
        List<Mechanism> mechanisms = new ArrayList<>();
        Map<String, Long> maxReauthMs = new HashMap<>();
        for (String name : enabled(listener)) {
            ListenerConfig config = listener.forMechanism(name);
            mechanisms.add(mechanism(name, config));
            maxReauthMs.put(name, config.longValue("connections.max.reauth.ms"));
        }
        return new LoginPolicy(listener.usesTls(), List.copyOf(mechanisms), Map.copyOf(maxReauthMs),
                listener.intValue("sasl.server.max.receive.size"), listener.intValue("connection.failed.authentication.delay.ms"));
    }

    static List<String> enabled(ListenerConfig listener) {
        if (!listener.usesSasl()) {
            return List.of();
        }
        if (listener.isSet(ENABLED)) {
            List<String> names = listener.list(ENABLED).stream().distinct().toList();
            if (names.isEmpty()) {
                throw new ConfigException(listener.decidingName(ENABLED) + " is empty, but listener " + listener.name() + " uses SASL");
            }
            return names;
        }
        List<String> names = new ArrayList<>(List.of("SCRAM-SHA-512", "SCRAM-SHA-256"));
        if (listener.usesTls()) {
            names.add("PLAIN");
        }
        if (GssapiMechanism.isConfigured(listener)) {
            names.add("GSSAPI");
        }
        return names;
    }

    /** @param config of this mechanism on its listener */
    private Mechanism mechanism(String name, ListenerConfig config) {
        return switch (name) {
            case "PLAIN" -> access.passwordMechanisms().plain(config);
            case "SCRAM-SHA-256", "SCRAM-SHA-512" -> access.passwordMechanisms().scram(name, config);
            case "OAUTHBEARER" -> OAuthBearerMechanism.start(config, new StoredTokens(ServiceTokens::isToken, access.serviceTokens()::lookUp), pool(),
                    () -> context.resources().add("jwks", context.threads().scheduler("jwks")), context.clock());
            case "GSSAPI" -> new GssapiMechanism(config, pool());
            default -> throw new ConfigException(config.decidingName(ENABLED), name, "This mechanism is not supported");
        };
    }

    /** Verifies JWTs and Kerberos tickets. */
    private Executor pool() {
        if (pool == null) {
            pool = new BoundedExecutor(context.pool("sasl", THREADS), MAX_WAITING_LOGINS);
        }
        return pool;
    }
}
