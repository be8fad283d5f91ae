package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.protocol.StructMessage;

/**
 * Serves a request, from wherever it came: asks {@link Access}, lets {@link Audit} watch, calls the handler, and answers when the handler fails.
 * Must be called on the context's event loop.
 */
public final class RequestProcessor {

    private static final Logger LOG = System.getLogger(RequestProcessor.class.getName());

    private final ApiRegistry registry;

    public RequestProcessor(ApiRegistry registry) {
        this.registry = registry;
    }

    /** @param request of one of Kafka's APIs that the registry has */
    public void process(RequestContext context, ApiMessage request) {
        process(context, request, registry.get(context.apiKey()).handler(), null);
    }

    public void process(RequestContext context, PrivateApi api, StructMessage request) {
        process(context, request, api.handler(), api);
    }

    /**
     * With any handler.
     *
     * @param ours null for one of Kafka's requests
     */
    public <T extends ApiMessage> void process(RequestContext context, T request, RequestHandler<T> handler, PrivateApi ours) {
        RequestContext watched = context;
        try {
            watched = registry.audit().watch(context, request);
            registry.access().check(context, request);
            handler.handle(watched, request);
        } catch (ApiException e) {
            watched.fail(e);
        } catch (RuntimeException | Error e) { // whatever it is, somebody waits for an answer
            LOG.log(Level.ERROR, "Request " + (ours == null ? context.apiKey() : ours.key().apiName()) + " version " + context.apiVersion()
                    + " from client \"" + context.clientId() + "\" at " + context.connectionId() + " failed", e);
            watched.fail(e);
        }
    }
}
