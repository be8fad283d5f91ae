package org.milena.benchmark.xa;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;

/**
 * Artemis' counterpart of {@link OrderedRecords}. It keeps the default prefetch of 1 MiB for each session: with a small one, a message whose session
 * is busy would hold up the messages of all other groups behind it.
 */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = GroupedMessages.QUEUE),
        @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = QueuedRecords.WORKERS)})
public class GroupedMessages implements MessageListener {

    static final String QUEUE = "java:/jms/queue/ordered";

    @EJB
    private OrderedWork work;

    @Override
    public void onMessage(Message message) {
        try {
            work.process(org.milena.benchmark.xa.Message.id(message.getBody(byte[].class)));
        } catch (JMSException | SQLException | InterruptedException e) {
            throw new EJBException(e);
        }
    }
}
