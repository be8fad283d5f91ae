package org.milena.tests.provider;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Receives from the ExpiryQueue of a stock WildFly. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/ExpiryQueue"))
public class ExpiryBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        EventsServlet.record("expired", message);
    }
}
