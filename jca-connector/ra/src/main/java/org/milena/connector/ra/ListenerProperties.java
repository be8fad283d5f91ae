package org.milena.connector.ra;

/** The activation properties that classify a bean's exceptions, and that start it paused. An empty value counts as not set. */
public class ListenerProperties extends DeserializerProperties {

    private static final long serialVersionUID = 1L;

    private String deadLetterOn;
    private String outageOn;
    private String retryOn;
    private String paused;

    ListenerProperties() {
    }

    /** @throws IllegalArgumentException if the property is neither true nor false */
    final boolean startsPaused() {
        return paused != null && BeanProperties.flag("paused", paused);
    }

    public String getDeadLetterOn() {
        return deadLetterOn;
    }

    public void setDeadLetterOn(String value) {
        deadLetterOn = stripped(value);
    }

    public String getOutageOn() {
        return outageOn;
    }

    public void setOutageOn(String value) {
        outageOn = stripped(value);
    }

    public String getRetryOn() {
        return retryOn;
    }

    public void setRetryOn(String value) {
        retryOn = stripped(value);
    }

    public String getPaused() {
        return paused;
    }

    public void setPaused(String value) {
        paused = stripped(value);
    }
}
