package org.milena.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.testing.TestAuthorizers;

/** A request that the controller may not understand is refused by the broker that receives it. */
class ControllerRoutingTest {

    private final List<ApiMessage> forwarded = new ArrayList<>();

    private final ControllerRequests elsewhere = new ControllerRequests() {
        @Override
        public boolean isLocalController() {
            return false;
        }

        @Override
        public CompletableFuture<ApiMessage> send(ApiKeys api, short version, ApiMessage request, int timeoutMs) {
            forwarded.add(request);
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<ApiMessage> forward(Authorization sender, ApiKeys api, short version, ApiMessage request, int timeoutMs) {
            return send(api, version, request, timeoutMs);
        }
    };

    @Test
    void onlyARequestThatPassesTheCheckIsForwarded() {
        Routing<AlterClientQuotasRequestData> routing = Routing.controller(elsewhere, request -> 0, request -> {
            if (!request.validateOnly()) {
                throw new InvalidRequestException("Finish the rolling upgrade first");
            }
        });
        TestRequest context = new TestRequest(ApiSpec.of(ApiKeys.ALTER_CLIENT_QUOTAS), 1, TestAuthorizers.UNRESTRICTED, -1);
        AlterClientQuotasRequestData passes = new AlterClientQuotasRequestData().setValidateOnly(true);

        assertThatThrownBy(() -> routing.dispatch(context, new AlterClientQuotasRequestData(), null)).isInstanceOf(InvalidRequestException.class);
        routing.dispatch(context, passes, null);

        assertThat(forwarded).containsExactly(passes);
    }
}
