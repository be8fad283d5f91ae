package org.milena.broker.handler.member;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.member.MemberMessages.Request;
import org.milena.broker.handler.member.MemberMessages.Response;
import org.milena.broker.handler.member.Meeting.Side;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** Admits the connections of this cluster's other brokers when they have proved to know its secret, and keeps everybody else from their requests. */
public final class Members {

    private static final Logger LOG = System.getLogger(Members.class.getName());
    private static final long COMPLAIN_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final Supplier<String> clusterId;
    private final byte[] secret;
    private final BrokerClock clock;
    /** By connection, for as long as it is open. */
    private final Map<String, Meeting> meetings = new ConcurrentHashMap<>();
    private final AtomicLong complainAgain;

    /** @param secret see {@link org.milena.broker.cluster.MemberStore#secret} */
    public Members(int self, Supplier<String> clusterId, byte[] secret, BrokerClock clock) {
        this.self = self;
        this.clusterId = clusterId;
        this.secret = secret.clone();
        this.clock = clock;
        this.complainAgain = new AtomicLong(clock.nanoTime());
    }

    /** The request by which members prove who they are. */
    public PrivateApi api() {
        return new PrivateApi(PrivateApiKey.PROVE_MEMBERSHIP, this::greet);
    }

    /** A request that only members may send: for others it is refused, and {@code handler} never sees it. */
    public <T extends ApiMessage> RequestHandler<T> only(RequestHandler<T> handler) {
        return (context, request) -> {
            if (context.member() < 0) {
                complain(context, "has sent a request that only brokers of this cluster may send");
                throw new ClusterAuthorizationException("Only a broker of this cluster may ask this");
            }
            handler.handle(context, request);
        };
    }

    private void greet(RequestContext context, StructMessage message) {
        Request request = MemberMessages.request(message.struct());
        Response response;
        if (request.proof() == null && request.challenge() != null && request.challenge().length == Meeting.CHALLENGE_BYTES) {
            response = begin(context, request);
        } else {
            Meeting meeting = meetings.get(context.connectionId());
            boolean proved = meeting != null && request.proof() != null && meeting.isProved(Side.CALLER, secret, request.proof());
            if (proved) {
                context.admitMember(meeting.caller());
            } else {
                complain(context, "says that it is broker " + request.caller() + " of this cluster, and could not prove it");
            }
            response = new Response(proved ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED, clusterId.get(), self, null, null);
        }
        context.reply(new StructMessage(PrivateApiKey.PROVE_MEMBERSHIP, MemberMessages.response(response)));
    }

    private Response begin(RequestContext context, Request request) {
        Meeting meeting = new Meeting(clusterId.get(), request.caller(), self, request.challenge(), Meeting.newChallenge());
        String connection = context.connectionId();
        if (meetings.put(connection, meeting) == null) {
            context.onDisconnect(() -> meetings.remove(connection));
        }
        return new Response(Errors.NONE, meeting.clusterId(), self, meeting.calledChallenge(), meeting.proof(Side.CALLED, secret));
    }

    /** At most once a minute: whoever it is may try again and again. */
    private void complain(RequestContext context, String what) {
        long now = clock.nanoTime();
        long due = complainAgain.get();
        if (now - due >= 0 && complainAgain.compareAndSet(due, now + COMPLAIN_EVERY_NANOS)) {
            LOG.log(Level.WARNING, "Refused {0}: it {1}. If a broker of this cluster runs there, it must use the same metadata database as this one; "
                    + "if none does, keep that machine from this broker''s port", context.clientAddress().getHostAddress(), what);
        }
    }
}
