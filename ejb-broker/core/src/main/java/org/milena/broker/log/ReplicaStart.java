package org.milena.broker.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.protocol.TaggedFields;

/**
 * Everything that a replica needs to begin its local log at an offset below which all records are in remote storage.
 *
 * @param epochs           of the offsets from {@code logStartOffset} to {@code offset}
 * @param producerSnapshot the producers as of {@code offset}, as in a snapshot file; empty if they are unknown
 */
public record ReplicaStart(long logStartOffset, long offset, EpochHistory epochs, ByteBuffer producerSnapshot) {

    /** The tagged field of a partition in a Fetch response that carries this to a follower, with OFFSET_MOVED_TO_TIERED_STORAGE. */
    private static final int TAG = 10_000;
    private static final int HEADER_BYTES = 20;
    private static final int EPOCH_BYTES = 12;

    public int sizeInBytes() {
        return HEADER_BYTES + epochs.entries().size() * EPOCH_BYTES + producerSnapshot.remaining();
    }

    /** The same, without the producers that have begun or ended a transaction. */
    public ReplicaStart withoutTransactionalProducers() {
        return !producerSnapshot.hasRemaining() ? this : new ReplicaStart(logStartOffset, offset, epochs,
                ByteBuffer.wrap(ProducerSnapshots.encode(ProducerSnapshots.decode(producerSnapshot.slice()).stream()
                        .filter(each -> each.transactionStart == ProducerEntry.NO_TRANSACTION && each.coordinatorEpoch < 0).toList())));
    }

    public void addTo(PartitionData response) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, toBytes()));
    }

    /** Also stored in recovery points. */
    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(sizeInBytes()).putLong(logStartOffset).putLong(offset).putInt(epochs.entries().size());
        epochs.entries().forEach(entry -> out.putInt(entry.epoch()).putLong(entry.startOffset()));
        return out.put(producerSnapshot.duplicate()).array();
    }

    public static Optional<ReplicaStart> in(PartitionData response) {
        return Optional.ofNullable(TaggedFields.find(response, TAG)).map(ByteBuffer::wrap).map(ReplicaStart::read);
    }

    public static ReplicaStart read(ByteBuffer in) {
        long logStartOffset = in.getLong();
        long offset = in.getLong();
        List<EpochHistory.Entry> epochs = new ArrayList<>();
        for (int count = in.getInt(); count > 0; count--) {
            epochs.add(new EpochHistory.Entry(in.getInt(), in.getLong()));
        }
        return new ReplicaStart(logStartOffset, offset, new EpochHistory(epochs), in.slice());
    }
}
