package org.milena.broker.log;

import java.io.Serial;
import org.apache.kafka.common.errors.CorruptRecordException;

/** A file of a log does not hold what was written to it. The message names the file and the position. */
public final class DamagedLogException extends CorruptRecordException {

    @Serial
    private static final long serialVersionUID = 1;

    private final String fileName;

    DamagedLogException(String fileName, String message) {
        super(message);
        this.fileName = fileName;
    }

    /** Whether the file is an index, which the broker rebuilds without another replica. */
    public boolean isIndex() {
        return !fileName.contains(LogSegment.LOG);
    }

    /** The base offset of the damaged segment. */
    long segment() {
        return Long.parseLong(fileName.substring(0, fileName.indexOf('.')));
    }
}
