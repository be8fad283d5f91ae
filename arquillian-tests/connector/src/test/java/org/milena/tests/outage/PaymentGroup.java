package org.milena.tests.outage;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.RecordListener;

/** {@link Payments} in a consumer group. Any failure that counts makes a dead letter. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "PaymentGroup"),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "consumer"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "payments"),
        @ActivationConfigProperty(propertyName = "deadLetterTopic", propertyValue = "PaymentGroup.DLT"),
        @ActivationConfigProperty(propertyName = "valueDeserializer", propertyValue = "org.milena.tests.outage.TimeoutSetter"),
        @ActivationConfigProperty(propertyName = "deliveryCountLimit", propertyValue = "1"),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMaxMs", propertyValue = "200")})
@ResourceAdapter("#milena-connector.rar")
public class PaymentGroup extends Payments implements RecordListener<String, String> {
}
