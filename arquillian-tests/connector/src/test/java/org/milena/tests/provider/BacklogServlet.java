package org.milena.tests.provider;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Leaves a backlog with one provider, and receives it from the next. The query string names the step. */
@WebServlet("/backlog")
public class BacklogServlet extends HttpServlet {

    /** Enough for Artemis to page. */
    static final int ORDERS = 30_000;
    /** What {@link NewsBean} has received. */
    static final List<String> NEWS = new CopyOnWriteArrayList<>();

    private static final long serialVersionUID = 1;
    private static final int TRANSACTION_MESSAGES = 1_000;
    private static final int LARGE_CHARACTERS = 300_000;
    private static final long HOUR_MS = 3_600_000;
    private static final long RECEIVE_MS = 20_000;

    @Resource(lookup = "java:/ConnectionFactory")
    private transient ConnectionFactory factory;
    @Resource(lookup = "java:/jms/orders")
    private transient Queue orders;
    @Resource(lookup = "java:/jms/queue/DLQ")
    private transient Queue deadLetters;
    @Resource(lookup = "java:/jms/news")
    private transient Topic news;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            switch (request.getQueryString()) {
                case "fill" -> fill(context);
                case "non-persistent" -> context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(deadLetters, "volatile");
                case "dead-letter" -> response.getWriter().print(context.createConsumer(deadLetters).receiveBody(String.class, RECEIVE_MS));
                case "orders" -> response.getWriter().print(receiveOrders(context));
                default -> response.getWriter().print(NEWS);
            }
            context.commit();
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }

    private void fill(JMSContext context) {
        JMSProducer producer = context.createProducer();
        producer.send(deadLetters, "dead").setProperty("region", "us").send(news, "us").setProperty("region", "eu").send(news, "eu");
        producer.setDeliveryDelay(HOUR_MS).send(orders, "later");
        producer.setDeliveryDelay(0).setJMSReplyTo(deadLetters);
        for (int number = 1; number <= ORDERS; number++) {
            producer.setProperty("number", number).send(orders, "x".repeat(number % TRANSACTION_MESSAGES == 0 ? LARGE_CHARACTERS : 1));
            if (number % TRANSACTION_MESSAGES == 0) {
                context.commit();
            }
        }
    }

    private String receiveOrders(JMSContext context) throws JMSException {
        JMSConsumer consumer = context.createConsumer(orders);
        for (int number = 1; number <= ORDERS; number++) {
            Message message = consumer.receive(RECEIVE_MS);
            if (message == null || message.getIntProperty("number") != number || !deadLetters.equals(message.getJMSReplyTo())) {
                return "order " + number + " is " + message;
            }
            if (number % TRANSACTION_MESSAGES == 0) {
                context.commit();
            }
        }
        return context.getMetaData().getJMSProviderName() + " has delivered all in order, and then " + consumer.receiveNoWait();
    }
}
