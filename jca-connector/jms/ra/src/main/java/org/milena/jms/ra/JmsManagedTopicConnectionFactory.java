package org.milena.jms.ra;

/** The properties of a pooled {@link jakarta.jms.TopicConnectionFactory}. A server needs a class for each interface. */
public class JmsManagedTopicConnectionFactory extends JmsManagedConnectionFactory {

    private static final long serialVersionUID = 1L;

    public JmsManagedTopicConnectionFactory() {
    }
}
