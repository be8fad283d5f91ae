package org.milena.broker.handler.cluster;

import org.milena.broker.group.share.state.LocalShareStateStore;
import org.milena.broker.group.share.state.ShareStateMessages;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.Routing;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** UpdateShareState, which partition leaders send to the coordinator of a share group. Only brokers may send it. */
public final class ShareStateApi {

    private ShareStateApi() {
    }

    public static Api<StructMessage, StructMessage> of(LocalShareStateStore store) {
        return Api.interBroker(PrivateApiKey.UPDATE_SHARE_STATE, Routing.addressed(), (context, request) ->
                ShareStateMessages.serve(store, request.struct()).thenAccept(response -> context.reply(new StructMessage(request.api(), response))));
    }
}
