package org.milena.benchmark.xa;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.IntStream;
import org.milena.cdi.Listeners;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** The broker in this server, through injected senders and listener methods. */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class Methods implements Broker {

    static final int PARTITIONS = 8;

    @Inject
    @Topic("sent")
    private Sender<byte[]> sent;
    @Inject
    @Topic(MethodRecords.SINGLE)
    private Sender<byte[]> single;
    @Inject
    @Topic(MethodRecords.BATCH)
    private Sender<byte[]> batch;
    @Inject
    private Listeners listeners;

    @Override
    public String name() {
        return "methods";
    }

    @Override
    public void send(byte[] message) {
        sent.sendOnCommit(message);
    }

    @Override
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void fill(Bean bean, List<byte[]> messages) {
        (bean == Bean.SINGLE ? single : batch).sendAll(IntStream.range(0, messages.size())
                .mapToObj(i -> OutgoingRecord.of(null, messages.get(i)).withPartition(i % PARTITIONS)).toList());
    }

    @Override
    public void pause(Bean bean) {
        listeners.get(listener(bean)).pause();
    }

    @Override
    public void resume(Bean bean) {
        listeners.get(listener(bean)).resume();
    }

    private static String listener(Bean bean) {
        return switch (bean) {
            case SINGLE -> MethodRecords.SINGLE;
            case BATCH -> MethodRecords.BATCH;
            case QUEUE, ORDERED -> throw new IllegalArgumentException("No listener method is a queue");
        };
    }

    @Override
    public void clear() {
        // A log costs the same at any length.
    }
}
