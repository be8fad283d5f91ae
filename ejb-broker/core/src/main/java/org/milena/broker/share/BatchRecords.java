package org.milena.broker.share;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.log.clean.RecordStream;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.KeyHash;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.selector.SelectorInput;

/**
 * Iterates over the keys and headers of one batch while decompressing it. Values are skipped, and the memory does not depend on the size of a record.
 * For each record, call {@link #next}, and then {@link #read} if more than its offset is needed. Not thread-safe.
 */
final class BatchRecords implements AutoCloseable {

    /** Of a longer key, {@link #keyPrefix} returns only this much. */
    static final int KEY_PREFIX_BYTES = 256;
    private static final byte[] DELIVERY_TIME = DeliveryTime.HEADER.getBytes(StandardCharsets.UTF_8);
    private static final byte[] PRIORITY = JmsHeaders.PRIORITY.getBytes(StandardCharsets.UTF_8);
    private static final byte[] EXPIRATION = JmsHeaders.EXPIRATION.getBytes(StandardCharsets.UTF_8);
    private static final byte[] DEAD_LETTER = JmsHeaders.DEAD_LETTER_TIMESTAMP.getBytes(StandardCharsets.UTF_8);
    private static final byte[] ONLY_GROUP = JmsHeaders.ONLY_GROUP.getBytes(StandardCharsets.UTF_8);
    /** A longer value is no group id. */
    private static final int MAX_GROUP_BYTES = 4 * SubscriptionId.MAX_GROUP_ID_LENGTH;
    /** A longer value is no priority and no expiration time. */
    private static final int MAX_NUMBER_BYTES = 64;

    private final byte[] scratch = new byte[1024];
    private final byte[] keyPrefix = new byte[KEY_PREFIX_BYTES];
    private final RecordBatch batch;
    /** Null for a batch of an old message format. */
    private final RecordStream stream;
    /** Null for a batch of the current format. */
    private final CloseableIterator<Record> oldRecords;
    private Record oldRecord;
    private int keyLength;
    private long keyHash;
    private long dueMs;
    private byte[] priority;
    private byte[] expiration;
    private byte[] onlyGroup;
    private boolean isDeadLetter;
    private List<Header> headers;
    /** As much of the key as a selector needs. Null if the headers were not wanted. */
    private byte[] selectorKey;

    /** @throws org.apache.kafka.common.errors.CorruptRecordException if the checksum is wrong */
    BatchRecords(ByteBuffer bytes) {
        batch = MemoryRecords.readableRecords(bytes).batches().iterator().next();
        batch.ensureValid();
        stream = batch instanceof DefaultRecordBatch current ? new RecordStream(current, BufferSupplier.NO_CACHING, scratch) : null;
        oldRecords = stream == null ? batch.streamingIterator(BufferSupplier.NO_CACHING) : null;
    }

    boolean next() throws IOException {
        if (stream != null) {
            return stream.next();
        }
        oldRecord = oldRecords.hasNext() ? oldRecords.next() : null;
        return oldRecord != null;
    }

    long offset() {
        return stream == null ? oldRecord.offset() : stream.offset();
    }

    long timestamp() {
        return stream == null ? oldRecord.timestamp() : batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp()
                : stream.timestamp();
    }

    /** Reads the current record's key, delivery time, priority and expiration time, and all its headers if they are wanted. */
    void read(boolean allHeaders) throws IOException {
        dueMs = 0;
        priority = null;
        expiration = null;
        onlyGroup = null;
        isDeadLetter = false;
        headers = allHeaders ? new ArrayList<>() : null;
        if (stream == null) {
            readKey(oldRecord.keySize(), oldRecord.hasKey() ? new ByteBufferInputStream(oldRecord.key()) : stream);
            return;
        }
        readKey(ByteUtils.readVarint(stream), stream);
        skip(ByteUtils.readVarint(stream));
        long room = SelectorInput.MAX_HEADER_BYTES;
        for (int left = ByteUtils.readVarint(stream); left > 0; left--) {
            int nameLength = ByteUtils.readVarint(stream);
            room -= SelectorInput.headerBytes(nameLength, 0);
            byte[] name = bytes(nameLength, mayDecideDelivery(nameLength) || allHeaders && room >= 0);
            boolean isTime = Arrays.equals(name, DELIVERY_TIME);
            boolean isPriority = Arrays.equals(name, PRIORITY);
            boolean isExpiration = Arrays.equals(name, EXPIRATION);
            boolean isOnlyGroup = Arrays.equals(name, ONLY_GROUP);
            int valueLength = ByteUtils.readVarint(stream);
            room -= Math.max(0, valueLength);
            boolean isNeeded = isTime ? valueLength <= DeliveryTime.MAX_BYTES : (isPriority || isExpiration) && valueLength <= MAX_NUMBER_BYTES;
            byte[] value = bytes(valueLength, isNeeded || isOnlyGroup && valueLength <= MAX_GROUP_BYTES || allHeaders && room >= 0);
            onlyGroup = isOnlyGroup ? value : onlyGroup;
            priority = isPriority ? value : priority;
            expiration = isExpiration ? value : expiration;
            isDeadLetter |= valueLength >= 0 && Arrays.equals(name, DEAD_LETTER);
            if (isTime) {
                long time = valueLength > DeliveryTime.MAX_BYTES ? DeliveryTime.INVALID : DeliveryTime.parse(value);
                dueMs = time == DeliveryTime.INVALID ? StateRange.NEVER : time;
            }
            headers = room < 0 ? null : headers;
            if (headers != null) {
                headers.add(new RecordHeader(new String(name, StandardCharsets.UTF_8), value));
            }
        }
    }

    private static boolean mayDecideDelivery(int nameLength) {
        return nameLength == DELIVERY_TIME.length || nameLength == PRIORITY.length || nameLength == EXPIRATION.length
                || nameLength == DEAD_LETTER.length || nameLength == ONLY_GROUP.length;
    }

    private void readKey(int length, InputStream in) throws IOException {
        keyLength = length;
        keyHash = KeyHash.EMPTY;
        selectorKey = headers == null || length < 0 ? null : new byte[Math.min(length, SelectorInput.MAX_KEY_BYTES + 1)];
        for (int done = 0; done < length;) {
            byte[] into = done == 0 ? keyPrefix : scratch;
            int count = in.readNBytes(into, 0, Math.min(into.length, length - done));
            keyHash = KeyHash.append(keyHash, into, count);
            if (selectorKey != null && done < selectorKey.length) {
                System.arraycopy(into, 0, selectorKey, done, Math.min(count, selectorKey.length - done));
            }
            done += count;
        }
    }

    /** Returns null for a null field, and skips one that is not wanted. */
    private byte[] bytes(int length, boolean wanted) throws IOException {
        if (length < 0 || !wanted) {
            skip(length);
            return null;
        }
        byte[] bytes = new byte[length];
        stream.readNBytes(bytes, 0, length);
        return bytes;
    }

    private void skip(int length) {
        for (int left = length; left > 0;) {
            left -= stream.read(scratch, 0, Math.min(left, scratch.length));
        }
    }

    boolean hasKey() {
        return keyLength >= 0;
    }

    long keyHash() {
        return keyHash;
    }

    /** Null if the record has no key. */
    byte[] keyPrefix() {
        return hasKey() ? Arrays.copyOf(keyPrefix, Math.min(keyLength, KEY_PREFIX_BYTES)) : null;
    }

    /** The time in the header; 0 without one, and {@link StateRange#NEVER} if it is not a time. */
    long dueMs() {
        return dueMs;
    }

    /** The default if the header is missing or malformed. */
    int priority() {
        return Objects.requireNonNullElse(JmsFields.priority(priority), JmsFields.DEFAULT_PRIORITY);
    }

    /** 0 if the record does not expire, or its header is malformed. */
    long expirationMs() {
        return isDeadLetter ? 0 : Objects.requireNonNullElse(JmsFields.expiration(expiration, null), 0L);
    }

    /** See {@link JmsHeaders#ONLY_GROUP}. Null if the record has none. */
    byte[] onlyGroup() {
        return onlyGroup;
    }

    /** Null if the headers were not wanted, or are too large. */
    SelectorInput selectorInput(Uuid topicId, int partition) {
        return headers == null ? null : new SelectorInput(topicId, partition, offset(), timestamp(), selectorKey, headers.toArray(Header[]::new));
    }

    @Override
    public void close() throws IOException {
        if (stream == null) {
            oldRecords.close();
        } else {
            stream.close();
        }
    }
}
