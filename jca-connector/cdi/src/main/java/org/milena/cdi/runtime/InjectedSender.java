package org.milena.cdi.runtime;

import java.io.Serializable;
import java.util.List;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.Sender;

/**
 * What is injected. It is serializable, so that a bean of a passivating scope can have one.
 *
 * @param runtime the client proxy
 * @param id      that of its {@link SenderDefinition}
 * @param owner   a class of its module; null if release 0.4 has serialized the sender
 */
record InjectedSender<V>(ApplicationRuntime runtime, String id, Class<?> owner) implements Sender<V>, Serializable {

    @Override
    public List<RecordPosition> sendAll(List<? extends OutgoingRecord<? extends V>> records) {
        return runtime.send(id, owner, records, Sends.Append.AT_ONCE);
    }

    @Override
    public void sendAllOnCommit(List<? extends OutgoingRecord<? extends V>> records) {
        runtime.send(id, owner, records, Sends.Append.ON_COMMIT);
    }

    /** The id may contain a password. */
    @Override
    public String toString() {
        return "Sender " + id.substring(0, id.indexOf(' '));
    }
}
