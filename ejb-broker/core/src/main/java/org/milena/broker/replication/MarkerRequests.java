package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;

/**
 * Sends transaction markers to other brokers in WriteTxnMarkers requests. Markers that cannot be sent at once are batched into the next request.
 *
 * <p>The markers of a partition stay in order, because at most one request in flight contains that partition. Several requests to a broker may be
 * in flight, so a partition with slow replicas delays few others.
 *
 * <p>Thread-safe. Nothing blocks.
 */
final class MarkerRequests {

    /** The limit for requests in flight to one broker. */
    static final int MAX_IN_FLIGHT = 4;

    /** The first version of WriteTxnMarkers that has the transaction version. */
    private static final short VERSION = 2;

    private record Marker(TopicPartition partition, WritableTxnMarker content, CompletableFuture<Errors> result) {
    }

    private static final class Destination {
        private final Map<TopicPartition, List<Marker>> queued = new LinkedHashMap<>();
        private final Set<TopicPartition> partitionsInFlight = new HashSet<>();
        private int requestsInFlight;

        /** Dequeues the markers that can be sent now, and counts them as one request in flight unless there are none. */
        private List<Marker> nextBatch() {
            List<Marker> batch = new ArrayList<>();
            if (requestsInFlight == MAX_IN_FLIGHT) {
                return batch;
            }
            for (Iterator<Map.Entry<TopicPartition, List<Marker>>> iterator = queued.entrySet().iterator(); iterator.hasNext();) {
                Map.Entry<TopicPartition, List<Marker>> markers = iterator.next();
                if (partitionsInFlight.add(markers.getKey())) {
                    batch.addAll(markers.getValue());
                    iterator.remove();
                }
            }
            requestsInFlight += batch.isEmpty() ? 0 : 1;
            return batch;
        }

        private void onResponse(List<Marker> batch) {
            requestsInFlight--;
            batch.forEach(marker -> partitionsInFlight.remove(marker.partition));
        }
    }

    private final InterBrokerSender peers;
    private final Map<Integer, Destination> destinations = new HashMap<>();

    MarkerRequests(InterBrokerSender peers) {
        this.peers = peers;
    }

    /**
     * Asks a broker to write a marker.
     *
     * @param content must name only this partition
     * @return the error code from the broker's response; fails if there is no response
     */
    CompletableFuture<Errors> write(int broker, TopicPartition partition, WritableTxnMarker content) {
        Marker marker = new Marker(partition, content, new CompletableFuture<>());
        synchronized (this) {
            destinations.computeIfAbsent(broker, id -> new Destination()).queued.computeIfAbsent(partition, tp -> new ArrayList<>()).add(marker);
        }
        send(broker);
        return marker.result;
    }

    private void send(int broker) {
        List<Marker> batch;
        synchronized (this) {
            batch = destinations.get(broker).nextBatch();
        }
        if (!batch.isEmpty()) {
            peers.send(broker, ApiKeys.WRITE_TXN_MARKERS, VERSION, new WriteTxnMarkersRequestData().setMarkers(batch.stream().map(Marker::content)
                    .toList())).whenComplete((response, error) -> {
                        synchronized (this) {
                            destinations.get(broker).onResponse(batch);
                        }
                        complete(batch, (WriteTxnMarkersResponseData) response, error);
                        send(broker);
                    });
        }
    }

    /** The results are in the order of the markers. */
    private static void complete(List<Marker> batch, WriteTxnMarkersResponseData response, Throwable error) {
        for (int i = 0; i < batch.size(); i++) {
            if (error == null) {
                WritableTxnMarkerResult result = response.markers().get(i);
                batch.get(i).result.complete(Errors.forCode(result.topics().get(0).partitions().get(0).errorCode()));
            } else {
                batch.get(i).result.completeExceptionally(Errors.maybeUnwrapException(error));
            }
        }
    }
}
