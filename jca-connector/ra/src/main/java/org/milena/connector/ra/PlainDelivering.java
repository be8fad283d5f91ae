package org.milena.connector.ra;

import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.util.List;
import org.milena.client.ClientException;

/** Without a transaction of the adapter's: the offset is committed when the bean has returned; at least once. */
final class PlainDelivering implements Delivering {

    private final Endpoints endpoints;
    private MessageEndpoint endpoint;

    PlainDelivering(Endpoints endpoints) {
        this.endpoints = endpoints;
    }

    @Override
    public Outcome deliver(List<DeliveredRecord> records, Progress progress) {
        try {
            if (endpoint == null) {
                endpoint = endpoints.create(null);
            }
        } catch (UnavailableException e) {
            return new Outcome(Outcome.Kind.PREVENTED, e);
        }
        try {
            endpoints.call(endpoint, records);
        } catch (Exception | Error e) {
            return new Outcome(Endpoints.isStopping(e) ? Outcome.Kind.PREVENTED : Outcome.Kind.FAILED, Endpoints.thrown(e));
        }
        try {
            progress.commit();
            return Outcome.DONE;
        } catch (ClientException e) {
            return new Outcome(Outcome.Kind.NOT_COMMITTED, e);
        }
    }

    @Override
    public void close() {
        if (endpoint != null) {
            endpoint.release();
            endpoint = null;
        }
    }
}
