package org.milena.common.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** A socket whose reads end at the request's time limits or on an interrupt. TLS is layered over it, so this also holds during a handshake. */
final class TimedSocket extends Socket {

    /** A blocked read does not notice an interrupt, so it is repeated at this interval. */
    private static final int POLL_MS = 100;

    private HttpLimits limits;
    private long startNanos;

    TimedSocket(Proxy proxy) {
        super(proxy);
    }

    void limit(HttpLimits requestLimits, long requestStartNanos) {
        limits = requestLimits;
        startNanos = requestStartNanos;
    }

    /** @throws SocketTimeoutException if the request has no time left */
    long remainingNanos() throws SocketTimeoutException {
        return remainingNanos(limits.totalTimeout(), startNanos, "complete response");
    }

    private static long remainingNanos(Duration timeout, long sinceNanos, String awaited) throws SocketTimeoutException {
        long remaining = timeout.toNanos() - (System.nanoTime() - sinceNanos);
        if (remaining <= 0) {
            throw new SocketTimeoutException("timed out: no " + awaited + " within "
                    + (timeout.toMillisPart() == 0 ? timeout.toSeconds() + " s" : timeout.toMillis() + " ms"));
        }
        return remaining;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return timedRead(in, buffer, offset, length);
            }
        };
    }

    private int timedRead(InputStream in, byte[] buffer, int offset, int length) throws IOException {
        long sinceNanos = System.nanoTime();
        setSoTimeout(POLL_MS);
        while (true) {
            remainingNanos();
            try {
                return in.read(buffer, offset, length);
            } catch (SocketTimeoutException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("the request was interrupted");
                }
                remainingNanos(limits.readTimeout(), sinceNanos, "response");
            }
        }
    }
}
