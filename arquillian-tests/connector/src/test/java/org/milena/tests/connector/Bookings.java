package org.milena.tests.connector;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import java.io.File;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/**
 * Books records {@code id,first[,halt,at,file]} with {@link Accounts#book}. Only the delivery that creates the file halts, because the first
 * delivery count after a crash can be one too high.
 */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = Bookings.TOPIC),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = Bookings.TOPIC),
        @ActivationConfigProperty(propertyName = "redeliveryBackoffMs", propertyValue = "50")})
@ResourceAdapter("#milena-connector.rar")
public class Bookings implements RecordListener<String, String> {

    /** And the group. */
    static final String TOPIC = "bookings";

    @EJB
    private Accounts accounts;

    @Override
    public void onRecord(InboundRecord<String, String> record) throws Exception {
        String[] wanted = record.value().split(",", 5);
        accounts.create();
        boolean dies = wanted.length > 2 && new File(wanted[4]).createNewFile();
        accounts.book(wanted[0], "commit", wanted[1].equals("topic"), dies ? wanted[2] : null, dies ? Integer.parseInt(wanted[3]) : -1);
    }
}
