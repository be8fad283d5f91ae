package org.milena.broker.handler.cluster;

import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.group.share.state.LocalShareStateStore;
import org.milena.broker.group.share.state.ShareStateMessages;
import org.milena.broker.handler.Api;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.UpdateShareStateRequestData;

/** UpdateShareState, which partition leaders send to the coordinator of a share group. Only brokers may send it. */
public final class ShareStateApi {

    private ShareStateApi() {
    }

    public static Api<UpdateShareStateRequestData, ApiMessage> of(LocalShareStateStore store) {
        return Api.interBroker(PrivateApiKey.UPDATE_SHARE_STATE, (context, request) ->
                ShareStateMessages.serve(store, request, context.apiVersion()).thenAccept(context::reply));
    }
}
