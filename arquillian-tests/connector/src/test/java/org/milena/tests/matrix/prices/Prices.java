package org.milena.tests.matrix.prices;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Each way sends before its row is locked. A trigger also inserts each amount into the table "history". */
@ApplicationScoped
@DeclareTopic(name = Prices.TOPIC, partitions = 2)
public class Prices {

    public static final String TOPIC = "prices";
    public static final String QUEUE = "price-messages";

    private static final boolean IS_WILDFLY = System.getProperty("jboss.home.dir") != null;

    /** How the row is written and the record is sent. */
    public enum Way { JPA_AND_SEND, JPA, JDBC, JMS }

    @PersistenceContext
    EntityManager database;

    @Inject
    @Topic(TOPIC)
    Sender<String> changes;

    @Transactional(rollbackOn = Exception.class)
    public void change(Way way, String id, String amount) throws SQLException, NamingException {
        switch (way) {
            case JPA_AND_SEND -> {
                database.find(Price.class, id).setAmount(amount);
                changes.send(id, amount);
            }
            case JPA -> {
                database.find(Price.class, id).setAmount(amount);
                changes.sendOnCommit(id, amount);
            }
            case JDBC -> {
                changes.sendOnCommit(id, amount);
                update(id, amount);
            }
            case JMS -> {
                database.find(Price.class, id).setAmount(amount);
                sendMessage(id, amount);
            }
        }
    }

    private static void update(String id, String amount) throws SQLException, NamingException {
        DataSource source = InitialContext.doLookup(IS_WILDFLY ? "java:/jdbc/orders" : "jdbc/orders");
        try (Connection connection = source.getConnection();
             PreparedStatement update = connection.prepareStatement("UPDATE price SET amount = ? WHERE id = ?")) {
            update.setString(1, amount);
            update.setString(2, id);
            update.executeUpdate();
        }
    }

    private static void sendMessage(String id, String amount) throws NamingException {
        ConnectionFactory factory = InitialContext.doLookup(IS_WILDFLY ? "java:/JmsXA" : "jms/prices");
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setProperty("JMSXGroupID", id).send(context.createQueue(QUEUE), amount);
        }
    }
}
