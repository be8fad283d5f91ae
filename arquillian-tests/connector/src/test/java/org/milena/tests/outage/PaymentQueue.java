package org.milena.tests.outage;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.RecordListener;

/** {@link Payments} in queue mode. Any failure that counts makes a dead letter. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "PaymentQueue"),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "payments"),
        @ActivationConfigProperty(propertyName = "deadLetterTopic", propertyValue = "PaymentQueue.DLT"),
        @ActivationConfigProperty(propertyName = "valueDeserializer", propertyValue = "org.milena.tests.outage.TimeoutSetter"),
        @ActivationConfigProperty(propertyName = "deliveryCountLimit", propertyValue = "1"),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMaxMs", propertyValue = "200")})
@ResourceAdapter("#milena-connector.rar")
public class PaymentQueue extends Payments implements RecordListener<String, String> {
}
