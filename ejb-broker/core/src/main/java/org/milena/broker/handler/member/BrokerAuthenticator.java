package org.milena.broker.handler.member;

import java.lang.System.Logger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.ImpostorLog;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.member.MembershipHandshake.Side;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.protocol.message.ProveMembershipResponseData;

/**
 * The accepting side of the ProveMembership handshake (see {@link MembershipHandshake}), in which a peer proves that it knows the cluster secret. The
 * connection then counts as that of another broker of this cluster. If the peer opened it on behalf of an application in its application server
 * ({@link Side#RELAY}), it counts as that application's connection instead.
 */
public final class BrokerAuthenticator {

    private static final Logger LOG = System.getLogger(BrokerAuthenticator.class.getName());

    private final int brokerId;
    private final Supplier<String> clusterId;
    private final byte[] secret;
    private final String fingerprint;
    private final IntPredicate acceptsPlaintext;
    /** The handshake of each open connection, by connection id. */
    private final Map<String, MembershipHandshake> handshakes = new ConcurrentHashMap<>();
    private final ImpostorLog impostors;

    /**
     * @param secret           the secret that all brokers of the cluster share; see {@link org.milena.broker.cluster.MemberStore#secret}
     * @param fingerprint      the fingerprint of the certificate that this broker presents to other brokers
     * @param acceptsPlaintext whether the broker with this id may connect without TLS
     */
    public BrokerAuthenticator(int brokerId, Supplier<String> clusterId, byte[] secret, String fingerprint, IntPredicate acceptsPlaintext,
                               BrokerClock clock) {
        this.brokerId = brokerId;
        this.clusterId = clusterId;
        this.secret = secret.clone();
        this.fingerprint = fingerprint;
        this.acceptsPlaintext = acceptsPlaintext;
        this.impostors = new ImpostorLog(LOG, clock);
    }

    /** Returns the descriptor of the ProveMembership API. */
    public Api<ProveMembershipRequestData, ProveMembershipResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.PROVE_MEMBERSHIP),
                Routing.addressed(),
                AccessRule.onCluster(Operation.ACT_AS_CLIENT),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.EXEMPT,
                this::handle);
    }

    private void handle(RequestContext context, ProveMembershipRequestData request) {
        if (request.proof() == null && request.challenge() != null && request.challenge().length == MembershipHandshake.CHALLENGE_BYTES) {
            context.reply(beginHandshake(context, request));
        } else {
            Errors error = verifyAndAdmit(context, request) ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
            context.reply(new ProveMembershipResponseData().setErrorCode(error.code()).setClusterId(clusterId.get()).setCalled(brokerId));
        }
    }

    private boolean verifyAndAdmit(RequestContext context, ProveMembershipRequestData request) {
        MembershipHandshake handshake = handshakes.get(context.connectionId());
        Side side = handshake == null || request.proof() == null ? null
                : Stream.of(Side.CALLER, Side.RELAY).filter(each -> handshake.verify(each, secret, request.proof())).findAny().orElse(null);
        if (side == null) {
            impostors.warn(context, "claims to be broker " + request.caller() + " of this cluster, but failed to authenticate");
            return false;
        }
        if (!context.isEncrypted() && !acceptsPlaintext.test(handshake.caller())) {
            impostors.warn(context, "connects as broker " + handshake.caller() + " without TLS, which this broker has registered as required");
            return false;
        }
        if (side == Side.RELAY) {
            context.admitApplication();
        } else {
            context.admitMember(handshake.caller());
        }
        return true;
    }

    private ProveMembershipResponseData beginHandshake(RequestContext context, ProveMembershipRequestData request) {
        MembershipHandshake handshake = new MembershipHandshake(clusterId.get(), request.caller(), brokerId, request.challenge(),
                MembershipHandshake.newChallenge(),
                context.isEncrypted() ? fingerprint : null);
        String connection = context.connectionId();
        if (handshakes.put(connection, handshake) == null) {
            context.onDisconnect(() -> handshakes.remove(connection));
        }
        return new ProveMembershipResponseData().setClusterId(handshake.clusterId()).setCalled(brokerId)
                .setChallenge(handshake.acceptorChallenge()).setProof(handshake.proof(Side.CALLED, secret));
    }
}
