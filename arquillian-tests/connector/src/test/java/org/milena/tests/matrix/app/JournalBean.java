package org.milena.tests.matrix.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import javax.naming.NamingException;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** The JMS bean. Its transaction has three branches: the receipt, the record and the row. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "jms"),
        @ActivationConfigProperty(propertyName = "useJNDI", propertyValue = "false"),
        @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
        @ActivationConfigProperty(propertyName = "deliveryCountLimit", propertyValue = "4")})
@ResourceAdapter("milena-jms.rar")
public class JournalBean implements MessageListener {

    @Inject
    private Journal journal;

    @Override
    public void onMessage(Message message) {
        try {
            journal.write(message instanceof TextMessage text ? text.getText() : new String(message.getBody(byte[].class), StandardCharsets.UTF_8));
        } catch (JMSException | SQLException | NamingException e) {
            throw new EJBException(e);
        }
    }
}
