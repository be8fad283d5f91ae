package org.milena.jms.suites.judge;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.XAConnectionFactory;
import java.time.Duration;
import org.milena.jms.suites.judge.Program.Line;

/** An embedded broker, and what a program needs of it beyond the standard API. */
interface Provider extends AutoCloseable {

    ConnectionFactory factory();

    XAConnectionFactory xaFactory();

    default boolean canRun(Program program) {
        return true;
    }

    /** Whether {@code receiveNoWait} is also called where a message is expected. */
    default boolean receivesWithoutWaiting() {
        return true;
    }

    /** Gives the program's destinations the model's delivery limit, and their queues for dead letters and expired messages. */
    void prepare(Names names, Program program) throws Exception;

    /**
     * Waits for those effects of a step that follow its return.
     *
     * @param session the open session that has taken the step
     */
    void settle(Names names, Line line, Session session, Duration patience) throws Exception;

    /** Called when the run's connection is closed. */
    default void cleanUp(Names names) throws Exception {
        // The destinations stay until the provider is closed.
    }
}
