package org.milena.tests.connector;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** Writes a row for each order, in queue mode. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = OrderQueueBean.GROUP),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "orders-in"),
        @ActivationConfigProperty(propertyName = "maxConcurrency", propertyValue = "4"),
        @ActivationConfigProperty(propertyName = "valueType", propertyValue = "org.milena.tests.connector.Order"),
        @ActivationConfigProperty(propertyName = "deadLetterTopic", propertyValue = "{topic}.queue.DLT"),
        @ActivationConfigProperty(propertyName = "deliveryCountLimit", propertyValue = "3"),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMs", propertyValue = "50")})
@ResourceAdapter("#milena-connector.rar")
public class OrderQueueBean implements RecordListener<String, Order> {

    static final String GROUP = "order-queue-bean";

    @EJB
    private OrderRows rows;

    @Override
    public void onRecord(InboundRecord<String, Order> record) throws Exception {
        rows.insert("queue", record.value().id, record.deliveryCount());
        if (record.value().poison) {
            throw new IllegalStateException("order " + record.value().id + " is bad");
        }
    }
}
