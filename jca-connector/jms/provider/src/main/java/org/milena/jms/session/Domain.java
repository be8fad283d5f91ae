package org.milena.jms.session;

import jakarta.jms.IllegalStateException;

/** The destinations that a connection or session is for. */
public enum Domain {

    ANY, QUEUES, TOPICS;

    void requireQueues(String method) throws IllegalStateException {
        if (this == TOPICS) {
            throw new IllegalStateException(method + " cannot be called on a TopicSession or TopicConnection");
        }
    }

    void requireTopics(String method) throws IllegalStateException {
        if (this == QUEUES) {
            throw new IllegalStateException(method + " cannot be called on a QueueSession or QueueConnection");
        }
    }
}
