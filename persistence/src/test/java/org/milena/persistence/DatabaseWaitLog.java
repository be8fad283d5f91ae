package org.milena.persistence;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Captures the messages that {@link Database} logs while it waits for an unavailable database. */
final class DatabaseWaitLog extends Handler implements AutoCloseable {

    private final Logger logger = Logger.getLogger(Database.class.getName());
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final CountDownLatch waiting = new CountDownLatch(1);

    DatabaseWaitLog() {
        logger.addHandler(this);
    }

    List<String> messages() {
        return messages;
    }

    void await() throws InterruptedException {
        waiting.await();
    }

    @Override
    public void publish(LogRecord message) {
        messages.add(message.getMessage());
        waiting.countDown();
    }

    @Override
    public void flush() {
        // nothing is buffered
    }

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
