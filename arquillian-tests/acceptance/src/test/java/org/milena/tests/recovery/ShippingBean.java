package org.milena.tests.recovery;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;
import org.milena.tests.zones.OrderBean;

/** Turns each order into a record and a row. As the manual advises, it skips a row that the database already has. It runs in the server. */
@ApplicationScoped
public class ShippingBean {

    static final String TOPIC = "shipments";

    @Inject
    @Topic(TOPIC)
    Sender<String> shipments;

    @Resource(lookup = "java:/jdbc/orders")
    DataSource database;

    @OnRecord(topic = OrderBean.TOPIC, group = "shipping")
    void ship(String id) throws SQLException {
        shipments.send(id);
        try (Connection connection = database.getConnection();
             PreparedStatement insert = connection.prepareStatement("INSERT INTO shipments VALUES (?) ON CONFLICT DO NOTHING")) {
            insert.setString(1, id);
            insert.executeUpdate();
        }
    }
}
