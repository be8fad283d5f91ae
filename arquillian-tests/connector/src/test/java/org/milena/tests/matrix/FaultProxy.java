package org.milena.tests.matrix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.milena.broker.testing.Wiretap;
import org.milena.testing.Wait;

/** Stands between an application and its database, and holds transactions at a step while the test causes a fault. */
final class FaultProxy implements AutoCloseable {

    private static final String PREPARE = "PREPARE TRANSACTION|XA PREPARE";
    private static final String COMMIT = "COMMIT PREPARED|XA COMMIT";

    /** Where a transaction is held. */
    enum Step {
        /** The row is not inserted yet. */
        DURING_WORK("-sender|-listener|-queue|-jms", false),
        BEFORE_PREPARE(PREPARE, false),
        /** The branch is prepared, and the response is lost. */
        DURING_PREPARE(PREPARE, true),
        BETWEEN_PHASES(COMMIT, false),
        /** The branch is committed, and the response is lost. */
        DURING_COMMIT(COMMIT, true);

        private final Pattern request;
        private final boolean holdsResponse;

        Step(String request, boolean holdsResponse) {
            this.request = Pattern.compile(request);
            this.holdsResponse = holdsResponse;
        }
    }

    /** What a test does while the transactions are held. */
    interface Action {
        void run() throws Exception;
    }

    /** Holds a number of transactions. Later ones pass. */
    final class Trap {

        private final Step step;
        private final AtomicInteger places;
        private final CountDownLatch arrivals;
        private final CountDownLatch release = new CountDownLatch(1);

        private Trap(Step step, int transactions) {
            this.step = step;
            this.places = new AtomicInteger(transactions);
            this.arrivals = new CountDownLatch(transactions);
        }

        /** Waits for all transactions, causes the fault, and lets them continue. */
        void whenAllAreHeld(Action fault) throws Exception {
            try {
                Wait.until("the transactions at " + step, Wait.TIMEOUT, () -> arrivals.getCount() == 0, () -> arrivals.getCount() + " are missing");
                fault.run();
            } finally {
                trap = null;
                release.countDown();
            }
        }

        private void hold() throws IOException {
            arrivals.countDown();
            try {
                if (!release.await(Wait.TIMEOUT.toSeconds() * 2, TimeUnit.SECONDS)) {
                    throw new IOException("The transaction was never released");
                }
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }

    /** Watches one connection. A held request passes afterwards, so that the driver reads what the database has said about its session. */
    private final class Watcher implements Wiretap.Observer {

        private volatile Trap awaitingResponse;

        @Override
        public void passing(boolean isToTarget, byte[] bytes, int length) throws IOException {
            Trap current = trap;
            if (!isToTarget && awaitingResponse != null) {
                awaitingResponse.hold();
                throw new IOException("The response is lost");
            }
            if (!isToTarget || current == null) {
                return;
            }
            boolean matches = current.step.request.matcher(new String(bytes, 0, length, StandardCharsets.ISO_8859_1)).find();
            if (!matches || current.places.getAndDecrement() <= 0) {
                return;
            }
            if (current.step.holdsResponse) {
                awaitingResponse = current;
            } else {
                current.hold();
            }
        }
    }

    private final Wiretap wiretap;
    private volatile int target;
    private volatile Trap trap;

    FaultProxy(int target) {
        this.target = target;
        this.wiretap = new Wiretap(() -> this.target, Watcher::new);
    }

    int port() {
        return wiretap.port();
    }

    Trap holdAt(Step step, int transactions) {
        Trap set = new Trap(step, transactions);
        trap = set;
        return set;
    }

    /** Sends later connections to another port. */
    void redirect(int port) {
        target = port;
    }

    /** Closes all connections. */
    void disconnect() {
        wiretap.disconnect();
    }

    @Override
    public void close() throws IOException {
        wiretap.close();
    }
}
