package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** The request of a caller that is not allowed everything. Its response is filtered, and completed with an error for each denied resource. */
final class AuthorizedContext<Q extends ApiMessage, R extends ApiMessage> extends DelegatingContext {

    private static final Logger LOG = System.getLogger(AuthorizedContext.class.getName());

    private final Api<Q, R> api;
    private final Q request;
    private final AccessCheck<R> check;

    AuthorizedContext(RequestContext context, Api<Q, R> api, Q request) {
        super(context);
        this.api = api;
        this.request = request;
        this.check = new AccessCheck<>(context.authorization(), context.apiVersion(), context.member() >= 0);
    }

    /** Removes the denied entries from the request. Returns false if the whole request is denied; the response has then been sent. */
    boolean authorize() {
        try {
            api.access().check().accept(request, check);
            return true;
        } catch (ApiException refusal) {
            R response = check.errorResponse(refusal);
            if (response == null) {
                super.fail(refusal);
            } else {
                super.reply(response);
            }
            return false;
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public void reply(ApiMessage response) {
        send(() -> authorization().filtersResponses() ? api.filter().apply((R) response, new Redactor(authorization())) : (R) response);
    }

    /** The error applies to the entries that the handler was given; the denied ones keep their own. */
    @Override
    @SuppressWarnings("unchecked")
    public void fail(Throwable error) {
        if (check.hasRefusals() && apiKey() != null) {
            send(() -> (R) AbstractRequest.parseRequest(apiKey(), apiVersion(), serialize(request)).request.getErrorResponse(error).data());
        } else {
            super.fail(error);
        }
    }

    private void send(Supplier<R> response) {
        R complete;
        try {
            complete = withRefusals(response.get());
        } catch (RuntimeException e) { // never send a response that was not filtered
            LOG.log(Level.ERROR, "The response to " + api.spec() + " at " + connectionId() + " could not be filtered, so the request fails", e);
            super.fail(e);
            return;
        }
        super.reply(complete);
    }

    /** Handlers may return immutable lists. A copy through the wire format has mutable ones and, unlike {@code duplicate()}, keeps tagged fields. */
    @SuppressWarnings("unchecked")
    private R withRefusals(R response) {
        if (!check.hasRefusals()) {
            return response;
        }
        if (apiKey() == null) { // The Struct of a private response is mutable.
            check.addRefusals(response);
            return response;
        }
        R copy = (R) apiKey().messageType.newResponse();
        copy.read(serialize(response), apiVersion());
        check.addRefusals(copy);
        return copy;
    }

    private ByteBufferAccessor serialize(ApiMessage message) {
        return MessageUtil.toByteBufferAccessor(message, apiVersion());
    }
}
