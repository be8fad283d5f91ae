package org.milena.tests.payloads;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** A message-driven bean that reads with the application's mapper. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "payloads-bean"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "payloads-in"),
        @ActivationConfigProperty(propertyName = "jsonMapper", propertyValue = "jackson")})
public class CustomerBean implements RecordListener<String, Customer> {

    @Inject
    @Topic("payloads-out")
    Sender<String> out;

    @Override
    public void onRecord(InboundRecord<String, Customer> record) {
        out.send("bean " + (record.value() == null ? "tombstone" : record.value().homeTown()));
    }
}
