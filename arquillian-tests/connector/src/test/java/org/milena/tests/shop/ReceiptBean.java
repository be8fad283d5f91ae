package org.milena.tests.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** Receives JSON keys and Avro values, without a property for either type. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = ReceiptBean.TOPIC),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = ReceiptBean.TOPIC)})
@ResourceAdapter("#milena-connector.rar")
public class ReceiptBean implements RecordListener<ReceiptBean.Till, Receipt> {

    public static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

    static final String TOPIC = "shop-receipts";

    /** The key. */
    public static class Till {
        public int number;
    }

    @Override
    public void onRecord(InboundRecord<Till, Receipt> record) {
        RECEIVED.add(record.value().get(0) + " " + record.value().get(1) + " at till " + record.key().number);
    }
}
