package org.milena.broker.cache.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.handler.Api;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.EmptyResponseData;
import org.milena.protocol.message.SegmentCachePacketRequestData;

/**
 * Carries the JGroups packets of the shared segment cache between brokers, as SegmentCachePacket requests on connections that are authenticated with
 * the cluster secret (docs/decisions/0021-jgroups-without-a-port.md). A packet may be lost, in which case JGroups retransmits it.
 */
public final class CacheLink {

    private static final Logger LOG = System.getLogger(CacheLink.class.getName());

    /** The limit of unacknowledged bytes per broker, above which packets are dropped. It is higher than the credits of JGroups' flow control. */
    private static final long MAX_IN_FLIGHT_BYTES = 8 << 20;

    private final int brokerId;
    private final InterBrokerSender peers;
    private final Supplier<MetadataImage> metadata;
    private final Executor deliveries;
    private final Map<Integer, AtomicLong> inFlightBytes = new ConcurrentHashMap<>();
    /** Null while JGroups is not running on this broker. */
    private volatile ObjIntConsumer<byte[]> receiver;

    /**
     * @param deliveries a single thread that passes received packets to JGroups. JGroups code must not run on the network event loops, where it
     *                   would delay replication (rule 5 in docs/internals/protocol-rules.md)
     */
    public CacheLink(int brokerId, InterBrokerSender peers, Supplier<MetadataImage> metadata, Executor deliveries) {
        this.deliveries = deliveries;
        this.brokerId = brokerId;
        this.peers = peers;
        this.metadata = metadata;
    }

    /** Returns the request handler that receives packets. Only brokers of this cluster may call it. */
    public Api<SegmentCachePacketRequestData, ApiMessage> api() {
        return Api.interBroker(PrivateApiKey.CACHE_PACKET, (context, request) -> {
            ObjIntConsumer<byte[]> currentReceiver = receiver;
            byte[] packet = Utils.toArray(request.packet());
            int sender = context.member();
            CompletableFuture<Void> delivered = currentReceiver == null ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.runAsync(() -> currentReceiver.accept(packet, sender), deliveries);
            delivered.whenComplete((done, error) -> {
                if (error != null) {
                    LOG.log(Level.DEBUG, () -> "A cache packet from broker " + sender + " was not delivered; JGroups will retransmit it", error);
                }
                context.reply(new EmptyResponseData());
            });
        });
    }

    int brokerId() {
        return brokerId;
    }

    /** Returns the ids of the live brokers in the metadata image. */
    List<Integer> liveBrokerIds() {
        return metadata.get().brokers().stream().map(BrokerImage::id).toList();
    }

    /** @param newReceiver is called with each packet and the id of its sender; null to discard packets */
    void setReceiver(ObjIntConsumer<byte[]> newReceiver) {
        receiver = newReceiver;
    }

    /** Never blocks. The bytes are copied before it returns. */
    void send(int broker, byte[] data, int offset, int length) {
        AtomicLong bytes = inFlightBytes.computeIfAbsent(broker, id -> new AtomicLong());
        if (bytes.get() < MAX_IN_FLIGHT_BYTES && liveBrokerIds().contains(broker)) {
            bytes.addAndGet(length);
            peers.send(broker, new SegmentCachePacketRequestData().setPacket(ByteBuffer.wrap(data, offset, length).slice()), EmptyResponseData.class)
                    .whenComplete((response, error) -> bytes.addAndGet(-length));
        }
    }
}
