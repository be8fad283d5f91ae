package org.milena.service;

import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/**
 * Keeps a deployment's copy of kafka-clients out of the JVM's shared SASL state. Kafka's login modules register JVM-wide providers under fixed
 * names, once. The first deployment's providers would then serve all others and keep its class loader alive, and removing them would break the
 * others. This class replaces them with one provider that has a name of its own and serves only this deployment's clients.
 *
 * <p>Call {@link #install} when the WAR starts, before any Kafka client is created, and close the result when it stops. Do not call it where
 * kafka-clients is shared with other code, as in a unit test.
 */
public final class SaslProviders implements AutoCloseable {

    private final Provider provider;

    private SaslProviders(Provider provider) {
        this.provider = provider;
    }

    public static SaslProviders install(ServiceKind kind) {
        // Creating a login module registers Kafka's providers, which never happens again in this class loader.
        List<Object> modules = List.of(new ScramLoginModule(), new PlainLoginModule(), new OAuthBearerLoginModule());
        removeProvidersOf(modules.get(0).getClass().getClassLoader());
        Provider provider = new OwnClientsProvider("Milena-" + kind.id() + "-" + UUID.randomUUID());
        Security.insertProviderAt(provider, 1);
        return new SaslProviders(provider);
    }

    /** Removes the security providers that a class loader or one of its descendants, such as a plugin's, has defined. */
    private static void removeProvidersOf(ClassLoader owner) {
        for (Provider candidate : Security.getProviders()) {
            for (ClassLoader loader = candidate.getClass().getClassLoader(); loader != null; loader = loader.getParent()) {
                if (loader == owner) {
                    Security.removeProvider(candidate.getName());
                    break;
                }
            }
        }
    }

    @Override
    public void close() {
        removeProvidersOf(provider.getClass().getClassLoader());
    }

    /** Offers Kafka's SCRAM and OAUTHBEARER clients; the JDK has one for PLAIN. */
    private static final class OwnClientsProvider extends Provider {

        private static final long serialVersionUID = 1L;

        OwnClientsProvider(String name) {
            super(name, "1.0", "Kafka's SASL clients for one deployment");
            offer(new ScramSaslClient.ScramSaslClientFactory());
            offer(new OAuthBearerSaslClient.OAuthBearerSaslClientFactory());
        }

        private void offer(SaslClientFactory kafkas) {
            for (String mechanism : kafkas.getMechanismNames(Map.of())) {
                putService(new Service(this, "SaslClientFactory", mechanism, OwnClientsFactory.class.getName(), null, null) {
                    @Override
                    public Object newInstance(Object parameter) {
                        return new OwnClientsFactory(kafkas);
                    }
                });
            }
        }
    }

    /** Returns null for a client of another class loader, which makes the JDK try the next provider. */
    private record OwnClientsFactory(SaslClientFactory kafkas) implements SaslClientFactory {

        @Override
        public SaslClient createSaslClient(String[] mechanisms, String authorizationId, String protocol, String serverName, Map<String, ?> props,
                CallbackHandler handler) throws SaslException {
            return handler instanceof AuthenticateCallbackHandler
                    ? kafkas.createSaslClient(mechanisms, authorizationId, protocol, serverName, props, handler) : null;
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> props) {
            return kafkas.getMechanismNames(props);
        }
    }
}
