package org.milena.tests.zones;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Writes a record and a row in one transaction. It runs in the servers. */
@ApplicationScoped
public class OrderBean {

    public static final String TOPIC = "orders";

    @Inject
    @Topic(TOPIC)
    Sender<String> orders;

    @Resource(lookup = "java:/jdbc/orders")
    DataSource database;

    @Transactional(rollbackOn = SQLException.class)
    public void place(String id, int zone, int partition) throws SQLException {
        orders.sendRecord(OutgoingRecord.of(id, id).withPartition(partition));
        try (Connection connection = database.getConnection();
             PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?, ?, ?)")) {
            insert.setString(1, id);
            insert.setInt(2, zone);
            insert.setInt(3, partition);
            insert.executeUpdate();
        }
    }
}
