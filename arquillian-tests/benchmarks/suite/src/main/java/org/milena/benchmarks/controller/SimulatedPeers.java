package org.milena.benchmarks.controller;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.log.NioDisk;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Network;
import org.milena.broker.platform.Resources;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ControllerResponseData;

/** The platform of the real broker. Every other broker accepts its requests at once, and sends its own through the real broker's connection. */
final class SimulatedPeers extends JvmPlatform implements InterBrokerSender {

    private volatile InterBrokerSender real;

    SimulatedPeers() {
        super(Thread::new, BrokerClock.SYSTEM, new NioDisk());
    }

    @Override
    public Network openNetwork(BrokerConfig config, Resources resources) {
        Network network = super.openNetwork(config, resources);
        return (Network) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Network.class}, (proxy, method, arguments) -> {
            Object result = method.invoke(network, arguments);
            if (method.getName().equals("newPeers")) {
                real = (InterBrokerSender) result;
                return this;
            }
            return result;
        });
    }

    /** Sends a request to the real broker's port. */
    CompletableFuture<ControllerResponseData> sendTo(int broker, ApiMessage request) {
        return real.send(broker, request, ControllerResponseData.class);
    }

    @Override
    public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
        return CompletableFuture.failedFuture(Errors.NETWORK_EXCEPTION.exception("Broker " + broker + " is simulated"));
    }

    @Override
    public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
        return switch (PrivateApiKey.of(request)) {
            case PING, METADATA_CHANGED, REPORT_REPLICAS, REPORT_LOG_SIZE ->
                CompletableFuture.completedFuture(ControllerMessages.response(List.of(Errors.NONE)));
            default -> CompletableFuture.failedFuture(Errors.NETWORK_EXCEPTION.exception("Broker " + broker + " is simulated"));
        };
    }
}
