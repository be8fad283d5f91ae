package org.milena.sql.process;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Makes the engine the first process that Linux kills when memory runs out. The kernel otherwise chooses the largest one, which is often the
 * application server with its broker. Raising the score of a process of the same user needs no privilege.
 */
final class OomScore {

    private static final Logger LOG = System.getLogger(OomScore.class.getName());
    private static final String MAXIMUM = "1000";

    private OomScore() {
    }

    static void raise(long pid) {
        try {
            Files.writeString(Path.of("/proc", String.valueOf(pid), "oom_score_adj"), MAXIMUM, StandardOpenOption.WRITE);
        } catch (NoSuchFileException e) {
            LOG.log(Level.DEBUG, "The SQL engine has no OOM score: this is not Linux, or the process has exited", e);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The OOM score of the SQL engine cannot be raised (" + e + "). If memory runs out, the kernel may kill the "
                    + "application server instead. Allow it to write to /proc, or run SQL on a server without a broker.");
        }
    }
}
