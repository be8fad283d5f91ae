package org.milena.client;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.RequestChainSchemas;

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
    private final List<Link<?>> links = new ArrayList<>(RequestChainSchemas.MAX_REQUESTS);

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
        Struct request = new Struct(RequestChainSchemas.REQUEST)
                .set(RequestChainSchemas.REQUESTS.name, links.stream().map(link -> link.call.frame()).toArray());
        broker.send(PrivateApiKey.REQUEST_CHAIN, request, this::read).await(deadline).forEach(Runnable::run);
    }

    private List<Runnable> read(Struct response) {
        List<Runnable> received = new ArrayList<>(links.size());
        for (Object each : response.getArray(RequestChainSchemas.RESPONSES.name)) {
            received.add(links.get(received.size()).read((ByteBuffer) each));
        }
        return received;
    }
}
