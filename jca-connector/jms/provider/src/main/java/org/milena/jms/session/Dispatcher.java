package org.milena.jms.session;

import java.util.Collection;
import java.util.concurrent.Executor;

/** Calls the message listeners of one session, one at a time and in turns. It has a thread only while there are messages. */
final class Dispatcher {

    private final Executor threads;
    private final Collection<MilenaConsumer> consumers;
    private volatile Thread thread;
    private boolean signalled;
    private boolean running;

    Dispatcher(Executor threads, Collection<MilenaConsumer> consumers) {
        this.threads = threads;
        this.consumers = consumers;
    }

    boolean isCurrentThread() {
        return thread == Thread.currentThread();
    }

    /** A consumer with a listener may have a message. */
    synchronized void signal() {
        signalled = true;
        if (!running) {
            threads.execute(this::run);
            running = true;
        }
    }

    private void run() {
        thread = Thread.currentThread();
        boolean ended = false;
        try {
            while (!ended) {
                boolean delivered = false;
                for (MilenaConsumer consumer : consumers) {
                    delivered |= consumer.dispatchOne();
                }
                ended = !delivered && endUnlessSignalled();
            }
        } finally {
            if (!ended) {
                end();
            }
        }
    }

    private synchronized boolean endUnlessSignalled() {
        if (signalled) {
            signalled = false;
            return false;
        }
        end();
        return true;
    }

    private synchronized void end() {
        thread = null;
        running = false;
    }
}
