package org.milena.tests.store;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** A message-driven bean with an injected sender, whose topic comes from the config. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "relay"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "overridden-by-the-config")})
public class Relay implements RecordListener<String, String> {

    @Inject
    @Topic("store-relayed")
    Sender<String> relayed;

    @Override
    public void onRecord(InboundRecord<String, String> record) {
        relayed.send(record.value() + " " + record.deliveryCount());
        if (record.deliveryCount() == 1) {
            throw new IllegalStateException("The first send is rolled back");
        }
    }
}
