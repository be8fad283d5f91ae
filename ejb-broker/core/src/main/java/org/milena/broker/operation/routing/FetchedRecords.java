package org.milena.broker.operation.routing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.LogRead;

/**
 * Copies and releases the records of a fetch response that this broker produced for an in-process caller. Until such records ({@link LogRead}) are
 * released, they hold a segment file open or use part of a memory budget.
 */
final class FetchedRecords {

    private FetchedRecords() {
    }

    /** Replaces the records with copies on the heap, and releases all originals even if copying fails. May block on a disk. */
    static void copyToHeap(FetchResponseData response) {
        try {
            forEach(response, partition -> partition.setRecords(copy((LogRead) partition.records())));
        } finally {
            release(response);
        }
    }

    static void release(FetchResponseData response) {
        forEach(response, partition -> ((LogRead) partition.records()).release());
    }

    private static void forEach(FetchResponseData response, Consumer<PartitionData> action) {
        response.responses().stream().flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.records() instanceof LogRead).forEach(action);
    }

    private static MemoryRecords copy(LogRead read) {
        read.verify();
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        try {
            while (bytes.hasRemaining()) {
                if (read.read(bytes, bytes.position()) <= 0) {
                    throw new IOException("the segment ended " + bytes.remaining() + " bytes early");
                }
            }
        } catch (IOException e) {
            throw new KafkaStorageException("Records can't be read: " + e.getMessage(), e);
        }
        read.release();
        return MemoryRecords.readableRecords(bytes.flip());
    }
}
