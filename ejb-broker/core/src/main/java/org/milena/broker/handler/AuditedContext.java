package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.Requester;

/** Writes the outcome of a request to the audit log before the response is sent. A failure of the audit never keeps a request from being served. */
final class AuditedContext<R> extends DelegatingContext {

    private static final Logger LOG = System.getLogger(AuditLog.class.getName());

    private final AuditLog log;
    private final AuditedRequest<R> request;

    private AuditedContext(RequestContext context, AuditLog log, AuditedRequest<R> request) {
        super(context);
        this.log = log;
        this.request = request;
    }

    /** Returns the given context if the request is not audited. A request from another broker is not: the broker that received it first does that. */
    static <Q extends ApiMessage, R extends ApiMessage> RequestContext of(RequestContext context, Api<Q, R> api, Q request, AuditLog log) {
        if (!api.audit().covers(context.byOperator()) || context.member() >= 0) {
            return context;
        }
        try {
            return new AuditedContext<>(context, log, log.begin(api.spec().name(), api.audit(), request));
        } catch (RuntimeException e) {
            logMissingEntry(context, e);
            return context;
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public void reply(ApiMessage response) {
        record(() -> request.onResponse().apply((R) response));
        super.reply(response);
    }

    @Override
    public void fail(Throwable error) {
        record(() -> request.onFailure().apply(Errors.forException(error)));
        super.fail(error);
    }

    private void record(Supplier<List<Outcome>> outcomes) {
        try {
            log.record(new Requester(principal(), clientAddress(), listenerName(), byOperator() ? null : clientId()), request, outcomes.get());
        } catch (RuntimeException e) {
            logMissingEntry(this, e);
        }
    }

    private static void logMissingEntry(RequestContext context, RuntimeException cause) {
        LOG.log(Level.ERROR, "A request of connection " + context.connectionId() + " could not be written to the audit log. "
                + "The request is still served", cause);
    }
}
