package org.milena.jms.ra.move;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Enumeration;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.client.JmsDestination;
import org.milena.connector.OutboundRecord;
import org.milena.jms.message.MessageCodec;
import org.milena.protocol.jms.JmsHeaders;

/** Writes the messages of one backlog to a file. Each is a length and a Kafka record batch, which has a checksum. */
public final class BacklogWriter implements Closeable {

    private final JmsDestination target;
    private final String onlyGroup;
    private final FileOutputStream file;
    private final DataOutputStream out;

    /** @param onlyGroup the group of the subscription, or null for a queue */
    BacklogWriter(Path path, JmsDestination target, String onlyGroup) throws IOException {
        this.target = target;
        this.onlyGroup = onlyGroup;
        this.file = new FileOutputStream(path.toFile());
        this.out = new DataOutputStream(new BufferedOutputStream(file));
    }

    /** Refuses a message of this size if the destination would. A caller can thus avoid loading it. */
    public void checkSize(long bytes) throws JMSException {
        if (bytes > target.maxMessageBytes()) {
            throw new JMSException("It has " + bytes + " bytes. Raise max.message.bytes of the topic " + target.topic() + ", which is "
                    + target.maxMessageBytes());
        }
    }

    /** @throws JMSException if Milena cannot store the message unchanged */
    public void add(Message message) throws JMSException, IOException {
        refuseReservedNames(message);
        OutboundRecord record = MessageCodec.encode(message, target.topic());
        if (onlyGroup != null) {
            record.header(JmsHeaders.ONLY_GROUP, onlyGroup);
        }
        Header[] headers = record.headers().stream().map(each -> new RecordHeader(each.key(), each.value())).toArray(Header[]::new);
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(record.timestamp().orElse(RecordBatch.NO_TIMESTAMP), record.key(), record.value(), headers)).buffer();
        checkSize(batch.remaining());
        out.writeInt(batch.remaining());
        out.write(batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
    }

    /** The encoder would leave such a property out. */
    private static void refuseReservedNames(Message message) throws JMSException {
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements();) {
            String name = (String) names.nextElement();
            if (JmsHeaders.isReserved(name)) {
                throw new MessageFormatException("Milena reserves the name of its property " + name);
            }
        }
    }

    /** Returns when the file is on the disk. */
    @Override
    public void close() throws IOException {
        try (file) {
            out.flush();
            file.getFD().sync();
        }
    }
}
