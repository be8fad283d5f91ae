package org.milena.jms.session;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageListener;
import org.milena.jms.error.JmsErrors;

/** The consumer of the simplified API. */
final class ContextConsumer implements JMSConsumer {

    private final MilenaConsumer consumer;

    ContextConsumer(MilenaConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public String getMessageSelector() {
        return JmsErrors.get(consumer::getMessageSelector);
    }

    @Override
    public MessageListener getMessageListener() {
        return JmsErrors.get(consumer::getMessageListener);
    }

    @Override
    public void setMessageListener(MessageListener listener) {
        JmsErrors.run(() -> consumer.setMessageListener(listener));
    }

    @Override
    public Message receive() {
        return receive(0);
    }

    @Override
    public Message receive(long timeout) {
        return JmsErrors.get(() -> consumer.receive(timeout));
    }

    @Override
    public Message receiveNoWait() {
        return JmsErrors.get(consumer::receiveNoWait);
    }

    @Override
    public <T> T receiveBody(Class<T> type) {
        return receiveBody(type, 0);
    }

    @Override
    public <T> T receiveBody(Class<T> type, long timeout) {
        return JmsErrors.get(() -> consumer.receive(Math.max(MilenaConsumer.NO_WAIT, timeout), message -> body(message, type)));
    }

    @Override
    public <T> T receiveBodyNoWait(Class<T> type) {
        return receiveBody(type, MilenaConsumer.NO_WAIT);
    }

    private static <T> T body(Message message, Class<T> type) throws JMSException {
        T body = message.getBody(type);
        if (body == null) {
            throw new MessageFormatException("The message has no body");
        }
        return body;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
