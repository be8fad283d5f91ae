package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reports that a slow start has advanced. The launcher and the image's entry script stop a start only if no such report arrives for long. */
public final class StartProgress {

    /** The system property with the file that they watch. */
    private static final String FILE = "org.milena.start.progress";
    private static final System.Logger LOG = System.getLogger(StartProgress.class.getName());

    private StartProgress() {
    }

    /** @param message differs from the previous one */
    public static void report(String message) {
        LOG.log(Level.INFO, message);
        String file = System.getProperty(FILE);
        try {
            if (file != null) {
                Files.writeString(Path.of(file), message + ".\n");
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The progress of this start cannot be written, so it may be stopped for taking too long: {0}", e.toString());
        }
    }
}
