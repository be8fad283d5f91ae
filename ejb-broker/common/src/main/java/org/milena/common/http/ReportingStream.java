package org.milena.common.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reports the bytes that a buffer above it reads to a {@link Transfer}. */
final class ReportingStream extends FilterInputStream {

    private final Transfer transfer;

    ReportingStream(InputStream in, Transfer transfer) {
        super(in);
        this.transfer = transfer;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = in.read(buffer, offset, length);
        transfer.received(Math.max(0, count));
        return count;
    }
}
