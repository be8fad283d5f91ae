package org.milena.broker.authentication.kerberos;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.security.Provider;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;
import org.milena.broker.config.ListenerConfig;

/**
 * GSSAPI on one listener. It authenticates only: as in Kafka, there is no SASL security layer. Tokens are evaluated on a pool, because the JDK may
 * read the keytab.
 */
public final class GssapiMechanism implements Mechanism {

    private static final String NAME = "GSSAPI";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";
    private static final String REFUSED = "Authentication failed due to invalid credentials with SASL mechanism GSSAPI";
    /** Active Directory's tickets, the largest in use, have at most 65,535 bytes. */
    private static final int MAX_TOKEN_BYTES = 128 * 1024;

    private final ServiceIdentity identity;
    private final KerberosShortNamer names;
    private final SaslServerFactory servers = jdkFactory();
    private final Executor pool;

    /** @throws ConfigException the configuration is incomplete, or the keytab has no key of the principal */
    public GssapiMechanism(ListenerConfig config, Executor pool) {
        this.identity = ServiceIdentity.of(config);
        this.pool = pool;
        try {
            this.names = KerberosShortNamer.fromUnparsedRules(identity.realm(), config.list(RULES));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(config.decidingName(RULES), config.list(RULES), e.getMessage());
        }
    }

    /** Whether any Kerberos config applies to the listener. */
    public static boolean isConfigured(ListenerConfig listener) {
        return ServiceIdentity.isConfigured(listener.forMechanism(NAME));
    }

    /** {@link Sasl} would choose a provider of the application server. */
    private static SaslServerFactory jdkFactory() {
        Provider provider = Security.getProvider("JdkSASL");
        Provider.Service service = provider == null ? null : provider.getService("SaslServerFactory", NAME);
        if (service == null) {
            throw new ConfigException("GSSAPI needs the module jdk.security.jgss, which this Java runtime lacks");
        }
        try {
            return (SaslServerFactory) service.newInstance(null);
        } catch (NoSuchAlgorithmException e) {
            throw new ConfigException("GSSAPI is not available in this Java runtime: " + e.getMessage());
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Exchange begin(Client client) {
        return new Negotiation();
    }

    /** One authentication. Its steps run on the pool, one after the other. */
    private final class Negotiation implements Exchange {

        private SaslServer server;
        private AuthorizeCallback ids;

        @Override
        public CompletionStage<Step> evaluate(byte[] token) {
            if (token.length > MAX_TOKEN_BYTES) {
                return CompletableFuture.completedFuture(new Step.Refusal(REFUSED, "the token is larger than " + MAX_TOKEN_BYTES + " bytes"));
            }
            return CompletableFuture.supplyAsync(() -> step(token), pool);
        }

        private Step step(byte[] token) {
            byte[] challenge;
            try {
                challenge = Subject.doAs(identity.subject(), (PrivilegedExceptionAction<byte[]>) () -> {
                    if (server == null) {
                        // Without a host name, the JDK takes the subject's principal, and queries no name server.
                        server = servers.createSaslServer(NAME, identity.service(), null, Map.of(Sasl.QOP, "auth"), this::recordIds);
                    }
                    return server.evaluateResponse(token);
                });
            } catch (PrivilegedActionException e) {
                Throwable cause = e.getCause().getCause() == null ? e.getCause() : e.getCause().getCause();
                return new Step.Refusal(REFUSED, String.valueOf(cause.getMessage()));
            } catch (RuntimeException e) { // the JDK's parsers throw these for some malformed tokens
                return new Step.Refusal(REFUSED, "the token is malformed");
            }
            return server.isComplete() ? conclude() : new Step.Challenge(challenge == null ? new byte[0] : challenge);
        }

        /** {@link #conclude} makes the decision. */
        private void recordIds(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (!(callback instanceof AuthorizeCallback authorize)) {
                    throw new UnsupportedCallbackException(callback);
                }
                ids = authorize;
                authorize.setAuthorized(true);
            }
        }

        /**
         * As in Kafka, the ticket alone names the principal, and the authorization id is ignored. Clients fill it in without the user's doing:
         * kafka-python with service@host, and librdkafka on Windows with the account's name in the ANSI code page and a closing NUL.
         */
        private Step conclude() {
            String proved = ids.getAuthenticationID();
            String name;
            try {
                name = names.shortName(KerberosName.parse(proved));
            } catch (IOException | IllegalArgumentException e) {
                name = "";
            }
            if (name.isEmpty()) {
                return new Step.Refusal("Authentication failed: the broker has no rule that maps " + proved + " to a user name",
                        "no rule in " + RULES + " maps " + proved + " to a user name");
            }
            return new Step.Success(null, Login.external(name, Login.NEVER));
        }
    }
}
