package org.milena.tests.provider;

import jakarta.annotation.Resource;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Responds with what the beans have received. With the parameter {@code send}, it first sends them messages through an XAConnectionFactory. */
@WebServlet("/events")
public class EventsServlet extends HttpServlet {

    private static final long serialVersionUID = 1;
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    @Resource(lookup = "java:/JmsXA")
    private transient XAConnectionFactory factory;
    @Resource(lookup = "java:/queue/failing")
    private transient Queue failing;
    @Resource
    private transient UserTransaction transaction;

    static void record(String event, Message message) {
        try {
            EVENTS.add(event + " " + message.getBody(String.class));
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            if (request.getParameter("send") != null) {
                transaction.begin();
                send("rolled back", 0);
                transaction.rollback();
                transaction.begin();
                send("late", 1);
                send("poison", 0);
                long sent = System.currentTimeMillis(); // the first message must have expired before a bean can see it
                while (System.currentTimeMillis() <= sent + 1) {
                    Thread.onSpinWait();
                }
                transaction.commit();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        response.getWriter().print(String.join("\n", EVENTS));
    }

    private void send(String text, long timeToLiveMs) throws JMSException {
        try (XAConnection connection = factory.createXAConnection()) {
            XASession session = connection.createXASession();
            MessageProducer producer = session.createProducer(failing);
            producer.setTimeToLive(timeToLiveMs);
            producer.send(session.createTextMessage(text));
        }
    }
}
