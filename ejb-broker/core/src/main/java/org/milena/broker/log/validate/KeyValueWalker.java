package org.milena.broker.log.validate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Shows the keys and values of a producer's batch to a visitor, before {@link RecordValidator} has checked it. An uncompressed batch is read in
 * place. Of a compressed batch, only the bytes that the visitor wants from one field are in memory. It is thread-safe.
 */
public final class KeyValueWalker {

    /** It holds at most one supplier for each thread that walks. */
    private final Queue<BufferSupplier> idleBuffers = new ConcurrentLinkedQueue<>();

    /** Receives the keys and values that are not null. */
    public interface Visitor {

        /** Returns how many bytes at the start of a field the visitor reads; 0 if it ignores the field. */
        int wanted(boolean key, int length);

        /**
         * @param bytes  has the wanted bytes at {@code position}, or the whole field if that is shorter; valid only during the call
         * @param length of the whole field
         * @return whether the walk continues
         */
        boolean visit(int index, boolean key, ByteBuffer bytes, int position, int length);
    }

    /**
     * @param batch positioned on a whole batch of version 2 in {@code records}, with a known codec
     * @throws InvalidRecordException if the records are malformed
     */
    public void walk(ByteBuffer records, BatchCursor batch, Visitor visitor) {
        ByteBuffer body = records.duplicate().limit(batch.position() + batch.sizeInBytes()).position(batch.position() + BatchCursor.RECORDS_OFFSET);
        CompressionType codec = CompressionType.forId(batch.compression());
        if (codec == CompressionType.NONE) {
            walkInPlace(body, batch.count(), visitor);
            return;
        }
        if (codec == CompressionType.SNAPPY) {
            SnappyFraming.check(body, body.position(), body.limit());
        }
        BufferSupplier idle = idleBuffers.poll();
        BufferSupplier buffers = idle != null ? idle : BufferSupplier.create();
        try (InputStream in = Compression.of(codec).build().wrapForInput(body, RecordBatch.MAGIC_VALUE_V2, buffers)) {
            walkStream(in, batch.count(), visitor);
        } catch (VirtualMachineError | LinkageError e) {
            throw e;
        } catch (IOException | RuntimeException | Error e) { // snappy-java reports damaged input by an Error of its own
            throw new InvalidRecordException("Failed to decompress record stream (" + codec.name + "): " + e.getMessage(), e);
        } finally {
            idleBuffers.add(buffers);
        }
    }

    private static void walkInPlace(ByteBuffer in, int count, Visitor visitor) {
        try {
            for (int index = 0; index < count; index++) {
                int size = ByteUtils.readVarint(in);
                if (size <= 0 || size > in.remaining()) {
                    throw malformed();
                }
                int end = in.position() + size;
                in.get();
                ByteUtils.readVarlong(in);
                ByteUtils.readVarint(in);
                if (!visitInPlace(in, end, index, true, visitor) || !visitInPlace(in, end, index, false, visitor)) {
                    return;
                }
                in.position(end);
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static boolean visitInPlace(ByteBuffer in, int end, int index, boolean key, Visitor visitor) {
        int length = ByteUtils.readVarint(in);
        int position = in.position();
        if (Math.max(0, length) > end - position) {
            throw malformed();
        }
        if (length < 0) {
            return true;
        }
        in.position(position + length);
        return visitor.wanted(key, length) == 0 || visitor.visit(index, key, in, position, length);
    }

    /** Reads each field of a record, without relying on the record's size: the log refuses a record whose fields and size disagree. */
    private static void walkStream(InputStream in, int count, Visitor visitor) throws IOException {
        long budget = StreamRecordWalker.MAX_UNCOMPRESSED_BYTES;
        for (int index = 0; index < count; index++) {
            int size = ByteUtils.readVarint(in);
            budget -= size;
            if (size <= 0 || budget < 0) {
                throw malformed();
            }
            in.skipNBytes(1);
            ByteUtils.readVarlong(in);
            ByteUtils.readVarint(in);
            int left = size;
            for (int field = 0; field < 2; field++) {
                int length = ByteUtils.readVarint(in);
                left = take(left, length);
                if (length >= 0 && !visitStreamed(in, index, field == 0, length, visitor)) {
                    return;
                }
            }
            for (long field = 2L * ByteUtils.readVarint(in); field > 0; field--) { // the key and the value of each header
                int length = ByteUtils.readVarint(in);
                left = take(left, length);
                in.skipNBytes(length);
            }
        }
    }

    /** Returns what is left of a record's size after a field, whose length takes at least one byte. */
    private static int take(int left, int length) {
        if (Math.max(0, length) >= left) {
            throw malformed();
        }
        return left - Math.max(0, length) - 1;
    }

    private static boolean visitStreamed(InputStream in, int index, boolean key, int length, Visitor visitor) throws IOException {
        int wanted = visitor.wanted(key, length);
        byte[] bytes = in.readNBytes(Math.min(wanted, length));
        in.skipNBytes(length - bytes.length);
        return wanted == 0 || visitor.visit(index, key, ByteBuffer.wrap(bytes), 0, length);
    }

    private static InvalidRecordException malformed() {
        return new InvalidRecordException("Found invalid record structure: a length reaches beyond the end of its record or batch");
    }
}
