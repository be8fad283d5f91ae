package org.milena.broker.quota;

import static org.milena.broker.api.security.QuotaType.CONTROLLER_MUTATION_RATE;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.DelegatingContext;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;

/**
 * Applies {@code controller_mutation_rate} to one request, on the broker that the client has sent it to (decision 29). Each topic is charged before
 * the request is served, so that concurrent requests cannot exceed the quota together, and is refunded if it fails. A timeout is not refunded,
 * because the controller goes on with the work.
 */
final class MutationRequest<Q extends ApiMessage> extends DelegatingContext {

    private final MeteredRequest metered;
    private final Budget budget;
    private final Mutations<Q> mutations;
    private final boolean strict;
    private final Map<Object, Integer> charged = new HashMap<>();
    private final Set<Object> refused = new LinkedHashSet<>();

    MutationRequest(RequestContext context, MeteredRequest metered, Budget budget, Mutations<Q> mutations) {
        super(context);
        this.metered = metered;
        this.budget = budget;
        this.mutations = mutations;
        this.strict = context.apiVersion() >= mutations.strictSince();
    }

    void serve(RequestHandler<Q> next) {
        mutations.partitions().forEach((topic, count) -> {
            if (count > 0 && !strict) {
                budget.charge(count);
                charged.put(topic, count);
            } else if (count > 0 && budget.chargeUnlessExceeded(count)) {
                charged.put(topic, count);
            } else if (count > 0) {
                refused.add(topic);
            }
        });
        try {
            next.handle(this, mutations.without().apply(refused));
        } catch (RuntimeException e) {
            refund(charged.keySet());
            throw e;
        }
    }

    @Override
    public void reply(ApiMessage response) {
        Set<Object> failed = new HashSet<>();
        Set<Object> carriedOut = new HashSet<>();
        mutations.results().accept(response, (topic, error) -> (isCarriedOut(Errors.forCode(error)) ? carriedOut : failed).add(topic));
        failed.removeAll(carriedOut);
        refund(failed);
        refused.forEach(topic -> mutations.refuse().accept(response, topic));
        throttle();
        super.reply(response);
    }

    @Override
    public void fail(Throwable error) {
        if (!isCarriedOut(Errors.forException(error))) {
            refund(charged.keySet());
        }
        throttle();
        super.fail(error);
    }

    private static boolean isCarriedOut(Errors error) {
        return error == Errors.NONE || error == Errors.REQUEST_TIMED_OUT;
    }

    private void refund(Set<Object> topics) {
        budget.charge(-topics.stream().mapToDouble(topic -> charged.getOrDefault(topic, 0)).sum());
    }

    /** As in Kafka, a strict request that only puts the budget into debt is not throttled itself. */
    private void throttle() {
        if (!refused.isEmpty() || !strict && !charged.isEmpty()) {
            metered.throttle(CONTROLLER_MUTATION_RATE, budget, budget.delayMs());
        }
    }
}
