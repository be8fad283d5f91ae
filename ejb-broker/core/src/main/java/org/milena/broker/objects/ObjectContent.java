package org.milena.broker.objects;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The bytes of an object that is to be created. */
public interface ObjectContent {

    /** At most 5 GiB, the limit of one request to S3. */
    long length();

    /**
     * Opens the bytes from their beginning, once for each attempt. The stream may block on a disk. If it throws, the object must not be created.
     */
    InputStream open() throws IOException;

    /** Whether this is a log segment, whose upload may take minutes. */
    default boolean isLarge() {
        return false;
    }

    static ObjectContent of(byte[] bytes) {
        return new ObjectContent() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(bytes);
            }
        };
    }
}
