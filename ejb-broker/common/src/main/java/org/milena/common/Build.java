package org.milena.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version and commit of the archive that contains this class. Both are "unknown" in classes that Maven has not packaged. */
public final class Build {

    private Build() {
    }

    /** Returns a text such as {@code 0.4.0 (commit 1a2b3c4d)}. */
    public static String description() {
        Properties build = new Properties();
        try (InputStream in = Build.class.getResourceAsStream("build.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read Milena's version from its archive", e);
        }
        return build.getProperty("version", "unknown") + " (commit " + build.getProperty("commit", "unknown") + ")";
    }
}
