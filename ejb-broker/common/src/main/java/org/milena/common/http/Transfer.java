package org.milena.common.http;

import java.io.IOException;
import java.io.OutputStream;

/** The caller's side of one request of a {@link StreamingSender}: it supplies the body, observes the progress, and can end the request. */
public interface Transfer {

    long bodyLength();

    /** Writes exactly {@link #bodyLength} bytes. It is called at most once. */
    void writeBody(OutputStream out) throws IOException;

    /** Reports bytes of the response. An exception ends the request. */
    void received(int bytes) throws IOException;

    /** @param closer ends the request from any thread, and does not block; null when the request has ended */
    void cancelBy(Runnable closer);
}
