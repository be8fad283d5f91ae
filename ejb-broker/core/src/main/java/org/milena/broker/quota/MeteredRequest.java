package org.milena.broker.quota;

import static org.milena.broker.api.security.QuotaType.CONSUMER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.CONTROLLER_MUTATION_RATE;
import static org.milena.broker.api.security.QuotaType.PRODUCER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.REQUEST_PERCENTAGE;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.handler.DelegatingContext;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.RequestQuota;
import org.milena.broker.time.Timer;

/**
 * A client's request while quotas are set. It charges the request to the client's budgets; the response carries the longest of the throttle times,
 * and the connection is muted for as long (KIP-219). As in Kafka, request versions that predate KIP-219 are treated alike.
 *
 * <p>{@code request_percentage} is charged with the time that the request occupies its event loop. That is known only after the response is sent, so
 * it delays the client's next response. As in Kafka, it does not throttle a Produce request with acks=0.
 */
final class MeteredRequest extends DelegatingContext implements RequestQuota {

    /** One percent of a thread, per second. */
    private static final double NANOS_PER_PERCENT = 1e7;

    private final RequestContext request;
    /** Null for a private API. */
    private final AbstractRequest body;
    private final QuotaManager quotas;
    private final IntConsumer mute;
    private final String user;
    private final AtomicInteger throttleTimeMs = new AtomicInteger();

    MeteredRequest(RequestContext request, AbstractRequest body, QuotaManager quotas, IntConsumer mute) {
        super(request);
        this.request = request;
        this.body = body;
        this.quotas = quotas;
        this.mute = mute;
        this.user = request.principal().getName();
    }

    /** Null if the client has no such quota. */
    Budget budget(QuotaType type) {
        return quotas.budget(type, user, clientId());
    }

    void throttle(QuotaType type, Budget budget, int millis) {
        throttleTimeMs.accumulateAndGet(quotas.budgets().throttle(type, budget, millis), Math::max);
    }

    @Override
    public RequestQuota quota() {
        return this;
    }

    // ---- charges

    /** Mutes at once, because requests are pipelined: the following ones would be appended while this one waits for its replicas. */
    void chargeProduce(int bytes) {
        Budget budget = budget(PRODUCER_BYTE_RATE);
        if (budget != null) {
            throttle(PRODUCER_BYTE_RATE, budget, budget.charge(bytes));
            muteIfThrottled();
        }
    }

    @Override
    public int maxFetchBytes() {
        Budget budget = budget(CONSUMER_BYTE_RATE);
        return budget == null ? Integer.MAX_VALUE : maxFetchBytes(budget);
    }

    private int maxFetchBytes(Budget budget) {
        return (int) Math.min(Integer.MAX_VALUE, budget.limit() * quotas.window().completeSeconds());
    }

    /** A batch that is larger than a whole window would never be within the limit. It passes like one that fills the window, and throttles. */
    @Override
    public boolean admitFetch(int recordBytes) {
        if (requestDelayMs(budget(REQUEST_PERCENTAGE)) > 0) {
            throttleTimeMs.accumulateAndGet(1, Math::max); // Clients accept an empty response only with a throttle time.
            return false;
        }
        Budget budget = budget(CONSUMER_BYTE_RATE);
        if (budget == null) {
            return true;
        }
        int fitting = Math.min(recordBytes, maxFetchBytes(budget));
        int delay = budget.chargeIfWithin(fitting);
        throttle(CONSUMER_BYTE_RATE, budget, delay == 0 && recordBytes > fitting ? budget.charge(recordBytes - fitting) : delay);
        return delay == 0;
    }

    /** The client is not muted: it needs Metadata for its other topics, and repeats the request by itself. */
    @Override
    public boolean admitAutoCreation() {
        Budget budget = budget(CONTROLLER_MUTATION_RATE);
        if (budget == null || budget.chargeUnlessExceeded(quotas.defaultPartitions())) {
            return true;
        }
        quotas.budgets().throttle(CONTROLLER_MUTATION_RATE, budget, budget.delayMs());
        return false;
    }

    @Override
    public <Q extends ApiMessage> void admitMutations(RequestContext context, Q message, RequestHandler<Q> next) {
        Budget budget = budget(CONTROLLER_MUTATION_RATE);
        Mutations<Q> mutations = budget == null ? null : Mutations.of(message, quotas.image(), quotas.defaultPartitions());
        if (mutations == null) {
            next.handle(context, message);
        } else {
            new MutationRequest<>(context, this, budget, mutations).serve(next);
        }
    }

    void timed(Runnable work) {
        long start = quotas.clock().nanoTime();
        try {
            work.run();
        } finally {
            Budget budget = budget(REQUEST_PERCENTAGE);
            if (budget != null) {
                budget.charge((quotas.clock().nanoTime() - start) / NANOS_PER_PERCENT);
            }
        }
    }

    @Override
    public Executor executor() {
        return task -> request.executor().execute(() -> timed(task));
    }

    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        return request.schedule(delayMs, () -> timed(action));
    }

    /** As in Kafka it is one sample at most, so that a pause of the JVM does not lock a client out. */
    private int requestDelayMs(Budget budget) {
        return budget == null ? 0 : Math.min(budget.delayMs(), quotas.window().sampleMs());
    }

    // ---- the response

    @Override
    public void reply(ApiMessage response) {
        int millis = finish();
        if (millis > 0 && hasThrottleTime(apiKey(), apiVersion())) {
            setThrottleTime(response, millis);
        }
        super.reply(response);
    }

    @Override
    public void fail(Throwable error) {
        ApiMessage response = errorResponse(error);
        if (response == null) {
            super.fail(error);
        } else {
            reply(response);
        }
    }

    /** Null if the request has no error response; the connection is then closed. */
    private ApiMessage errorResponse(Throwable error) {
        try {
            AbstractResponse response = body == null ? null : body.getErrorResponse(error);
            return response == null ? null : response.data();
        } catch (RuntimeException malformed) {
            return null;
        }
    }

    private int finish() {
        Budget budget = budget(REQUEST_PERCENTAGE);
        if (budget != null) {
            throttle(REQUEST_PERCENTAGE, budget, requestDelayMs(budget));
        }
        return muteIfThrottled();
    }

    private int muteIfThrottled() {
        int millis = throttleTimeMs.get();
        if (millis > 0) {
            mute.accept(millis);
        }
        return millis;
    }

    /** @param key null for a private API */
    static boolean hasThrottleTime(ApiKeys key, short version) {
        return key != null && key.messageType.responseSchemas()[version].get("throttle_time_ms") != null;
    }

    /** Kafka's generated messages have this setter, but no common interface for it. */
    static void setThrottleTime(ApiMessage response, int millis) {
        try {
            response.getClass().getMethod("setThrottleTimeMs", int.class).invoke(response, millis);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(response.getClass().getSimpleName() + " has no throttle time", e);
        }
    }
}
