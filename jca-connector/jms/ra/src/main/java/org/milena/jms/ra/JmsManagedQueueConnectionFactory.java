package org.milena.jms.ra;

/** The properties of a pooled {@link jakarta.jms.QueueConnectionFactory}. A server needs a class for each interface. */
public class JmsManagedQueueConnectionFactory extends JmsManagedConnectionFactory {

    private static final long serialVersionUID = 1L;

    public JmsManagedQueueConnectionFactory() {
    }
}
