package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Classes for the scanner to find, and the archives that contain them. */
final class Applications {

    private Applications() {
    }

    /** Hides the listener interface from its subclasses' class files. */
    abstract static class Base implements MessageListener {
        @Override
        public void onMessage(Message message) {
        }
    }

    /** A portable JMS bean. */
    @MessageDriven
    static class Orders extends Base {
    }

    /** A JMS bean that is tied to Artemis. */
    @MessageDriven(name = "Tied")
    @ResourceAdapter("activemq-ra.rar")
    static class TiedToArtemis extends Base {
    }

    /** A JMS bean with its own broker. */
    @MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "addressList", propertyValue = "mq://other:7676"))
    static class Elsewhere extends Base {
    }

    /** A bean of another listener interface, like those of the connector. */
    @MessageDriven
    static class Records implements Runnable {
        @Override
        public void run() {
        }
    }

    /** Portable definitions. */
    @JMSConnectionFactoryDefinition(name = "java:app/factory")
    @JMSDestinationDefinition(name = "java:app/orders", interfaceName = "jakarta.jms.Queue", destinationName = "orders")
    @JMSDestinationDefinition(name = "java:app/news", interfaceName = "jakarta.jms.Topic", resourceAdapter = "wmq")
    static class Definitions {
    }

    /** Code that needs Artemis, or any class in an ObjectMessage. */
    static class Coupled {
        @Resource(lookup = "java:jboss/exported/jms/RemoteConnectionFactory")
        private ConnectionFactory factory;

        void send(ObjectMessage message) throws JMSException {
            message.setStringProperty("_AMQ_BAD", "jms.queue.orders");
            message.setStringProperty("_AMQ_GROUP_ID", "a");
        }
    }

    /** @param entries by path: a class, a text or the bytes of a nested archive */
    static byte[] archive(Map<String, Object> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, Object> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                if (entry.getValue() instanceof Class<?> type) {
                    try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                        in.transferTo(zip);
                    }
                } else {
                    zip.write(entry.getValue() instanceof String text ? text.getBytes(UTF_8) : (byte[]) entry.getValue());
                }
            }
        }
        return bytes.toByteArray();
    }

    static String text(Findings findings) {
        StringWriter text = new StringWriter();
        findings.print(new PrintWriter(text));
        return text.toString();
    }
}
