package org.milena.jms.session;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;

/** A producer's settings for one send. Times are in milliseconds. */
record SendOptions(int deliveryMode, int priority, long timeToLive, long delay) {

    static final SendOptions DEFAULT = new SendOptions(Message.DEFAULT_DELIVERY_MODE, Message.DEFAULT_PRIORITY, Message.DEFAULT_TIME_TO_LIVE,
            Message.DEFAULT_DELIVERY_DELAY);

    private static final int MAX_PRIORITY = 9;

    SendOptions withDeliveryMode(int mode) throws JMSException {
        if (mode != DeliveryMode.PERSISTENT && mode != DeliveryMode.NON_PERSISTENT) {
            throw new JMSException("The delivery mode must be PERSISTENT or NON_PERSISTENT, not " + mode);
        }
        return new SendOptions(mode, priority, timeToLive, delay);
    }

    SendOptions withPriority(int value) throws JMSException {
        if (value < 0 || value > MAX_PRIORITY) {
            throw new JMSException("The priority must be from 0 to " + MAX_PRIORITY + ", not " + value);
        }
        return new SendOptions(deliveryMode, value, timeToLive, delay);
    }

    SendOptions withTimeToLive(long millis) {
        return new SendOptions(deliveryMode, priority, millis, delay);
    }

    SendOptions withDelay(long millis) {
        return new SendOptions(deliveryMode, priority, timeToLive, millis);
    }

    SendOptions with(int mode, int priorityValue, long timeToLiveMillis) throws JMSException {
        return withDeliveryMode(mode).withPriority(priorityValue).withTimeToLive(timeToLiveMillis);
    }

    /** 0 for never. As in Artemis, a message with a negative time to live has expired when it is sent. */
    long expiration(long nowMs) {
        return timeToLive == 0 || timeToLive > Long.MAX_VALUE - nowMs ? 0 : Math.max(1, nowMs + timeToLive);
    }

    long deliveryTime(long nowMs) {
        return nowMs + Math.max(0, Math.min(delay, Long.MAX_VALUE - nowMs));
    }
}
