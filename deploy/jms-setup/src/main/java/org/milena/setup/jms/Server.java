package org.milena.setup.jms;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/** A running application server. Its methods are called at most once each, in this order. */
interface Server {

    /** Reads the server and plans the changes, without making any. */
    void inspect(Findings findings) throws IOException;

    /** Whether an earlier run has removed the old provider, but has not finished moving its messages. Only {@link #finishMove} follows then. */
    default boolean hasInterruptedMove() {
        return false;
    }

    /** The file that the changes go to. */
    Path configurationFile();

    /** Stops the senders, and checks the old provider's backlog again. If that fails, the senders continue. */
    void stopSenders() throws IOException;

    /** Makes the planned changes, and returns when all applications that were running do so again, or only wait for {@link #finishMove}. */
    void apply() throws IOException;

    /**
     * Undoes a failed {@link #apply}.
     *
     * @return the state in which the server is left, as a sentence
     */
    String restore(Path backup) throws IOException;

    /** Sends the old provider's messages to Milena, if that was asked for, and lets the applications run. It cannot be undone. */
    default void finishMove(PrintWriter out) throws IOException {
    }
}
