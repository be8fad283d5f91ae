package org.milena.benchmark.xa;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;

/** Artemis' counterpart of {@link QueuedRecords}. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = QueuedMessages.QUEUE),
        @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
        @ActivationConfigProperty(propertyName = "maxSession", propertyValue = QueuedRecords.WORKERS)})
public class QueuedMessages implements MessageListener {

    static final String QUEUE = "java:/jms/queue/work";

    @EJB
    private Rows rows;
    @EJB
    private Deliveries deliveries;

    @Override
    public void onMessage(Message message) {
        try {
            Thread.sleep(QueuedRecords.WORK_MS);
            rows.insert(org.milena.benchmark.xa.Message.id(message.getBody(byte[].class)));
            deliveries.count(1);
        } catch (JMSException | SQLException | InterruptedException e) {
            throw new EJBException(e);
        }
    }
}
