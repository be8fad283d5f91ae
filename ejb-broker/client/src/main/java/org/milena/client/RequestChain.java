package org.milena.client;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.RequestChainRequestData;
import org.milena.protocol.message.RequestChainRequestData.ChainedRequest;
import org.milena.protocol.message.RequestChainResponseData;
import org.milena.protocol.message.RequestChainResponseData.ChainedResponse;

/** Requests that go to one broker together. It serves each only after the one before it has succeeded. Used by one thread. */
final class RequestChain {

    private record Link<T>(BrokerConnection.Call<T> call, Consumer<T> receiver) {

        /** Parses the response, and returns the action that passes it on. */
        Runnable read(ByteBuffer bytes) {
            T response = call.read(bytes);
            return () -> receiver.accept(response);
        }
    }

    private final BrokerConnection broker;
    private final List<Link<?>> links = new ArrayList<>(MessageLimits.CHAINED_REQUESTS);

    RequestChain(BrokerConnection broker) {
        this.broker = broker;
    }

    BrokerConnection broker() {
        return broker;
    }

    /** @param receiver is called by {@link #send}, if the broker has served the request */
    <T> void add(BrokerConnection.Call<T> call, Consumer<T> receiver) {
        links.add(new Link<>(call, receiver));
    }

    /** @throws ClientException if there is no response. The broker may have served any number of the requests, or may still do so */
    void send(Deadline deadline) throws ClientException {
        RequestChainRequestData request = new RequestChainRequestData()
                .setRequests(links.stream().map(link -> new ChainedRequest().setRequests(link.call.frame())).toList());
        broker.send(broker.call(request, 0, RequestChainResponseData.class).map(this::read)).await(deadline).forEach(Runnable::run);
    }

    private List<Runnable> read(RequestChainResponseData response) {
        List<Runnable> received = new ArrayList<>(links.size());
        for (ChainedResponse each : response.responses()) {
            received.add(links.get(received.size()).read(each.responses()));
        }
        return received;
    }
}
