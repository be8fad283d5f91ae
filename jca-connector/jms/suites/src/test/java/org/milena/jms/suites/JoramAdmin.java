package org.milena.jms.suites;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.destination.MilenaTopic;
import org.objectweb.jtests.jms.admin.Admin;

/**
 * Provides the factories and destinations of one JORAM test. JORAM creates an instance for each test, from the name in {@code provider.properties}.
 * A destination is empty because its JMS name is new, although all tests use the same JNDI names.
 */
public final class JoramAdmin implements Admin {

    private static final AtomicInteger DESTINATIONS = new AtomicInteger();
    private static volatile String bootstrapServers;

    private final Map<String, Object> bindings = new HashMap<>();
    private final MilenaConnectionFactory factory = new MilenaConnectionFactory(bootstrapServers);

    static void useBroker(String address) {
        bootstrapServers = address;
    }

    @Override
    public String getName() {
        return "Milena";
    }

    @Override
    public Context createContext() throws NamingException {
        return new InitialContext(true) {
            @Override
            public Object lookup(String name) throws NamingException {
                if (!bindings.containsKey(name)) {
                    throw new NameNotFoundException(name);
                }
                return bindings.get(name);
            }
        };
    }

    @Override
    public void createConnectionFactory(String name) {
        bindings.put(name, factory);
    }

    @Override
    public void createQueueConnectionFactory(String name) {
        createConnectionFactory(name);
    }

    @Override
    public void createTopicConnectionFactory(String name) {
        createConnectionFactory(name);
    }

    @Override
    public void createQueue(String name) {
        bindings.put(name, new MilenaQueue(name + DESTINATIONS.incrementAndGet()));
    }

    @Override
    public void createTopic(String name) {
        bindings.put(name, new MilenaTopic(name + DESTINATIONS.incrementAndGet()));
    }

    @Override
    public void deleteQueue(String name) {
        bindings.remove(name);
    }

    @Override
    public void deleteTopic(String name) {
        bindings.remove(name);
    }

    @Override
    public void deleteConnectionFactory(String name) {
        bindings.remove(name);
    }

    @Override
    public void deleteQueueConnectionFactory(String name) {
        bindings.remove(name);
    }

    @Override
    public void deleteTopicConnectionFactory(String name) {
        bindings.remove(name);
    }

    @Override
    public void startServer() {
        // JoramTest starts one broker for all tests.
    }

    @Override
    public void stopServer() {
        // JoramTest stops the broker.
    }

    @Override
    public void start() {
        // The factory connects when the test uses it.
    }

    @Override
    public void stop() throws Exception {
        factory.close();
    }
}
