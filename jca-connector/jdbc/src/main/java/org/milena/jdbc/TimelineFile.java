package org.milena.jdbc;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Keeps a database's timeline across restarts of the application server, in that server's data directory. PostgreSQL does not show when it was
 * promoted, so nothing else tells a recent promotion from an old one. Outside an application server it keeps nothing.
 */
final class TimelineFile {

    private static final Logger LOG = System.getLogger(TimelineFile.class.getName());

    private static final String DIRECTORY = "milena-guard";

    /** Null outside an application server. */
    private final Path directory;
    private final String name;

    /** @param url may have a password, so only its hash is stored */
    TimelineFile(String url) {
        String base = System.getProperty("jboss.server.data.dir", System.getProperty("com.sun.aas.instanceRoot"));
        this.directory = base == null ? null : Path.of(base, DIRECTORY);
        this.name = UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns null if no timeline is known. */
    String read() {
        if (directory == null) {
            return null;
        }
        try {
            String timeline = Files.readString(directory.resolve(name)).strip();
            return timeline.isEmpty() ? null : timeline;
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            warn(e);
            return null;
        }
    }

    void write(String timeline) {
        if (directory == null) {
            return;
        }
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve(name), timeline);
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException failure) {
        LOG.log(Level.WARNING, "The guard cannot use " + directory + ", so it may miss or misreport a failover of the database that happens while"
                + " this server is down. Make that directory writable: " + failure);
    }
}
