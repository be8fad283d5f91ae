package org.milena.tests.provider;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A durable subscriber with a client id and a selector. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/news"),
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
    @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
    @ActivationConfigProperty(propertyName = "clientId", propertyValue = "shop"),
    @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "news"),
    @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "region = 'eu'")})
public class NewsBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try {
            BacklogServlet.NEWS.add(message.getBody(String.class));
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
