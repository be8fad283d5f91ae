package org.milena.setup.jms;

import java.io.IOException;
import java.nio.file.Path;

/** A running application server. Its methods are called at most once each, in this order. */
interface Server {

    /** Reads the server and plans the changes, without making any. */
    void inspect(Findings findings) throws IOException;

    /** The file that the changes go to. */
    Path configurationFile();

    /** Stops the senders, and checks the old provider's backlog again. If that fails, the senders continue. */
    void stopSenders() throws IOException;

    /** Makes the planned changes, and returns when all applications that were running do so again. */
    void apply() throws IOException;

    /**
     * Undoes a failed {@link #apply}.
     *
     * @return the state in which the server is left, as a sentence
     */
    String restore(Path backup) throws IOException;
}
