package org.milena.tests.connector;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import java.io.File;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/**
 * {@link Bookings} in queue mode, for records {@code id,first,halt,at,file}. Only the delivery that creates the file halts, because a crash of the
 * broker need not raise the delivery count.
 */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = QueuedBookings.TOPIC),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = QueuedBookings.TOPIC),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMs", propertyValue = "50")})
@ResourceAdapter("#milena-connector.rar")
public class QueuedBookings implements RecordListener<String, String> {

    /** Also the group. */
    static final String TOPIC = "queued-bookings";

    @EJB
    private Accounts accounts;

    @Override
    public void onRecord(InboundRecord<String, String> record) throws Exception {
        String[] wanted = record.value().split(",", 5);
        accounts.create();
        boolean halts = new File(wanted[4]).createNewFile();
        accounts.book(wanted[0], "commit", wanted[1].equals("topic"), halts ? wanted[2] : null, Integer.parseInt(wanted[3]));
    }
}
