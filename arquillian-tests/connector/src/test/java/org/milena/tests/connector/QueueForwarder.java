package org.milena.tests.connector;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** A {@link Forwarder} in queue mode. It refuses the value "bad", and its backoff outlasts a third of the lock duration, so it renews a lock. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "queue-forwarder"),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "queue-in"),
        @ActivationConfigProperty(propertyName = "deliveryCountLimit", propertyValue = "2"),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMs", propertyValue = "5500")})
@ResourceAdapter("milena-connector.rar")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QueueForwarder implements RecordListener<String, String> {

    @EJB
    private Sender sender;

    @Override
    public void onRecord(InboundRecord<String, String> record) throws Exception {
        if (record.value().equals("bad")) {
            throw new IllegalArgumentException("bad record");
        }
        sender.send("java:app/kafka/NoTransaction", "queue-out", record.value(), false, null);
    }
}
