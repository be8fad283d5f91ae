package org.milena.tests.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** A bean whose {@code keyType} contradicts its code. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "shop-mistyped"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = ShopServlet.TOPIC),
        @ActivationConfigProperty(propertyName = "keyType", propertyValue = "byte[]")})
@ResourceAdapter("#milena-connector.rar")
public class MistypedBean implements RecordListener<String, String> {

    @Override
    public void onRecord(InboundRecord<String, String> record) {
        System.out.println(record.key().strip());
    }
}
