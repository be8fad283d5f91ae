package org.milena.tests.provider;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Receives from the DLQ of a stock WildFly. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/DLQ"))
public class DeadLetterBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        EventsServlet.record("dead", message);
    }
}
