package org.milena.broker.handler.cluster;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ControllerResponseData;

/**
 * Handles the requests between brokers and the controller, which are private: Milena's own, and not part of Kafka's protocol. See
 * {@link ControllerMessages}. Only brokers of this cluster may send them.
 */
public final class ControllerApis {

    private static final System.Logger LOG = System.getLogger(ControllerApis.class.getName());

    /** Makes the sender retry. It is returned both if another broker is the controller and if this one cannot reach the metadata store. */
    private static final ControllerResponseData RETRY_RESPONSE = ControllerMessages.response(List.of(Errors.NOT_CONTROLLER));

    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(1));
    private final Function<ApiMessage, CompletableFuture<ControllerResponseData>> controller;

    private ControllerApis(Function<ApiMessage, CompletableFuture<ControllerResponseData>> controller) {
        this.controller = controller;
    }

    /** @param controller returns the response to a request, as {@link org.milena.broker.controller.role.Controllership#handle} does */
    public static void register(ApiRegistry registry, Function<ApiMessage, CompletableFuture<ControllerResponseData>> controller) {
        ControllerApis apis = new ControllerApis(controller);
        registry.register(apis.api(PrivateApiKey.REPORT_REPLICAS))
                .register(apis.api(PrivateApiKey.REPORT_LOGS))
                .register(apis.api(PrivateApiKey.ALTER_ISR))
                .register(apis.api(PrivateApiKey.REPORT_LOG_SIZE))
                .register(apis.api(PrivateApiKey.RECONCILE_PARTITIONS))
                .register(apis.api(PrivateApiKey.PING))
                .register(apis.api(PrivateApiKey.METADATA_CHANGED));
    }

    private Api<ApiMessage, ApiMessage> api(PrivateApiKey key) {
        return Api.interBroker(key, this::handle);
    }

    private void handle(RequestContext context, ApiMessage request) {
        controller.apply(request).whenComplete((response, error) -> {
            if (error != null && !(Errors.maybeUnwrapException(error) instanceof NotControllerException)) {
                logFailure(context.member(), error);
            }
            context.reply(error == null ? response : RETRY_RESPONSE);
        });
    }

    /** Logs at most once a minute, because the other broker retries immediately. */
    private void logFailure(int brokerId, Throwable error) {
        if (warnings.tryAcquire(BrokerClock.SYSTEM.monotonicMillis())) {
            LOG.log(Level.WARNING, "The controller failed to process a request of broker " + brokerId + "; the broker will retry it", error);
        }
    }
}
