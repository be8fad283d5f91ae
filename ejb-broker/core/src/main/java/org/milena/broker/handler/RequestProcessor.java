package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.time.BrokerClock;

/**
 * Processes every request, whether it comes from a socket, from inside the application server or from another broker. As specified by the request's
 * {@link Api}, it starts the audit, authorizes and routes the request, and calls the handler. Every failure becomes an error response.
 *
 * <p>Must be called on the context's event loop. If the API is not audited and the caller is allowed everything, processing adds one call of the
 * authorizer and no allocation to the handler's work. This is the case for every produce and fetch of an unrestricted client.
 */
public final class RequestProcessor {

    private static final Logger LOG = System.getLogger(RequestProcessor.class.getName());

    private final ApiRegistry registry;
    private final ImpostorLog impostors = new ImpostorLog(LOG, BrokerClock.SYSTEM);

    public RequestProcessor(ApiRegistry registry) {
        this.registry = registry;
    }

    /** @param request a request of a registered API */
    public void process(RequestContext context, ApiMessage request) {
        process(context, request, null);
    }

    /** @param substitute serves the authorized request in place of the API's routing and handler; null for none */
    public void process(RequestContext context, ApiMessage request, RequestHandler<ApiMessage> substitute) {
        serve(registry.of(request), context, request, substitute);
    }

    private <Q extends ApiMessage, R extends ApiMessage> void serve(Api<Q, R> api, RequestContext received, Q request, RequestHandler<Q> substitute) {
        RequestContext context = received;
        try {
            context = AuditedContext.of(context, api, request, registry.auditLog());
            if (api.access().isBrokersOnly() && context.member() < 0) { // member() is the id of the sending broker, or -1 for a client
                impostors.warn(context, "sent a request that only brokers of this cluster may send");
                throw new ClusterAuthorizationException("Only a broker of this cluster may send this request");
            }
            if (api.access().guardsSecurity() || !context.authorization().allowsEverything()) {
                AuthorizedContext<Q, R> authorized = new AuthorizedContext<>(context, api, request);
                if (!authorized.authorize()) {
                    return; // denied; authorize() has sent the response
                }
                context = authorized;
            }
            if (substitute != null) {
                substitute.handle(context, request);
            } else if (api.throttling() == Throttling.CONTROLLER_MUTATION) {
                context.quota().admitMutations(context, request, (charged, admitted) -> api.routing().dispatch(charged, admitted, api.handler()));
            } else {
                api.routing().dispatch(context, request, api.handler());
            }
        } catch (ApiException e) {
            context.fail(e);
        } catch (RuntimeException | Error e) { // the caller waits for a response in any case
            LOG.log(Level.ERROR, "Request " + api.spec() + " version " + context.apiVersion() + " from client \"" + context.clientId() + "\" at "
                    + context.connectionId() + " failed", e);
            context.fail(e);
        }
    }
}
