package org.milena.connect.migration;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.milena.broker.testing.Wiretap;

/** A relay to a plaintext listener of the source, which records every request. The listener must advertise the relay's address. */
final class SourceTap implements AutoCloseable {

    /** Besides those that list or describe. */
    private static final Set<ApiKeys> READS = EnumSet.of(ApiKeys.API_VERSIONS, ApiKeys.FETCH, ApiKeys.OFFSET_FETCH, ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.FIND_COORDINATOR, ApiKeys.CONSUMER_GROUP_DESCRIBE, ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS);

    private final Queue<AbstractRequest> requests = new ConcurrentLinkedQueue<>();
    private final Wiretap relay;

    SourceTap(int port) {
        relay = new Wiretap(() -> port, this::observer);
    }

    String address() {
        return "127.0.0.1:" + relay.port();
    }

    private Wiretap.Observer observer() {
        ByteArrayOutputStream pending = new ByteArrayOutputStream();
        return (isToTarget, bytes, length) -> {
            if (isToTarget) {
                pending.write(bytes, 0, length);
                ByteBuffer rest = ByteBuffer.wrap(pending.toByteArray());
                recordCompleteRequests(rest);
                pending.reset();
                pending.write(rest.array(), rest.position(), rest.remaining());
            }
        };
    }

    private void recordCompleteRequests(ByteBuffer bytes) {
        while (bytes.remaining() >= Integer.BYTES && bytes.remaining() - Integer.BYTES >= bytes.getInt(bytes.position())) {
            byte[] frame = new byte[bytes.getInt()];
            bytes.get(frame);
            ByteBuffer request = ByteBuffer.wrap(frame);
            RequestHeader header = RequestHeader.parse(request);
            requests.add(AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(request)).request);
        }
    }

    /** The requests that can change the source. */
    List<String> writes() {
        return requests.stream().filter(SourceTap::isWrite).map(Object::toString).distinct().toList();
    }

    private static boolean isWrite(AbstractRequest request) {
        if (request instanceof MetadataRequest metadata) {
            return metadata.allowAutoTopicCreation() && !metadata.isAllTopics() && !metadata.topics().isEmpty();
        }
        String api = request.apiKey().name();
        return !READS.contains(request.apiKey()) && !api.startsWith("LIST_") && !api.startsWith("DESCRIBE_");
    }

    List<ApiKeys> apis() {
        return requests.stream().map(AbstractRequest::apiKey).distinct().toList();
    }

    /** The groups whose coordinator was requested. That creates {@code __consumer_offsets} in a cluster without groups. */
    List<String> locatedGroups() {
        return requests.stream().filter(FindCoordinatorRequest.class::isInstance)
                .flatMap(request -> ((FindCoordinatorRequest) request).data().coordinatorKeys().stream()).distinct().toList();
    }

    void clear() {
        requests.clear();
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
