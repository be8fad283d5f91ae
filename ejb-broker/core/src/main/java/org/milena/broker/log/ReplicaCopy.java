package org.milena.broker.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * Records, in a file beside the segments, that a replica has not caught up with its leader since it was created or restored, and which broker its
 * records came from. Other replicas may already have compacted away tombstones and transaction markers that such a log still needs, so it can
 * continue a compacted log only from that same broker. Kafka ignores the file.
 *
 * <p>Thread-safe. Every method may block on the log's directory; the file is read on first use.
 */
public final class ReplicaCopy {

    /** The source of a log that was restored, or that has records from more than one broker. */
    public static final int UNKNOWN_SOURCE = -1;

    static final String NAME = "milena-incomplete-copy";

    /** A move changes it only while it holds this object's monitor. */
    private final LogLocation location;
    /** Null until the file has been read. */
    private OptionalInt source;

    ReplicaCopy(LogLocation location) {
        this.location = location;
    }

    private FileLogDirectory directory() {
        return location.place().directory();
    }

    private Path file() {
        return location.place().path().resolve(NAME);
    }

    /** The broker that an incomplete copy came from; empty if the copy is complete. */
    public synchronized OptionalInt source() {
        if (source == null) {
            try {
                Disk disk = directory().disk();
                source = disk.exists(file()) ? OptionalInt.of(parse(disk.readOrGarbage(file()))) : OptionalInt.empty();
            } catch (IOException e) {
                throw directory().failed("reading " + file(), e);
            }
        }
        return source;
    }

    private static int parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8).trim();
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : UNKNOWN_SOURCE;
    }

    /** Marks the copy as incomplete, durably. */
    public synchronized void incomplete(int broker) {
        if (!source().equals(OptionalInt.of(broker))) {
            try {
                directory().disk().replace(file(), String.valueOf(broker).getBytes(StandardCharsets.UTF_8), true);
            } catch (IOException e) {
                throw directory().failed("writing " + file(), e);
            }
            source = OptionalInt.of(broker);
        }
    }

    /** The replica has caught up. If a power cut undoes this, the cost is at most one more copy. */
    public synchronized void complete() {
        if (source().isPresent()) {
            try {
                directory().disk().delete(file());
            } catch (IOException e) {
                throw directory().failed("deleting " + file(), e);
            }
            source = OptionalInt.empty();
        }
    }
}
