package org.milena.tests.outage;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.milena.cdi.OnRecord;
import org.milena.cdi.ReceivedRecord;

/** Like {@link PaymentGroup}, but a listener method, whose transaction the adapter begins and ends itself. */
@ApplicationScoped
public class PaymentListener {

    @Resource(lookup = "java:app/listener-payments")
    private DataSource database;

    @OnRecord(topic = "listener-payments", group = "PaymentListener", deliveryCountLimit = 1, deadLetterTopic = "PaymentListener.DLT",
            properties = "redeliveryBackoffMaxMs=200")
    void pay(ReceivedRecord<String, String> record) throws SQLException {
        try (Connection connection = database.getConnection();
             PreparedStatement insert = connection.prepareStatement("INSERT INTO payment (id, deliveries) VALUES (?, ?)")) {
            insert.setString(1, record.value());
            insert.setInt(2, record.deliveryCount());
            insert.executeUpdate();
        }
    }
}
