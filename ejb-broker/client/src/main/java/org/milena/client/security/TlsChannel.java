package org.milena.client.security;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * TLS over a non-blocking socket, for one thread. Reading and writing both advance the handshake, and neither blocks. The caller reads and then
 * writes whenever the socket is ready for either, and waits for writability while {@link #hasUnsentBytes} is true.
 */
public final class TlsChannel implements ByteChannel {

    /** More than the largest TLS record. */
    private static final int BUFFER_BYTES = 40 * 1024;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer nothing = ByteBuffer.allocate(0);
    /** Between calls, each holds its pending bytes from position to limit. */
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer decrypted = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer unsent = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private boolean established;

    TlsChannel(SocketChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
    }

    /** Whether this side has finished the handshake. In TLS 1.3 the broker may still reject the client's certificate. */
    public boolean isEstablished() {
        return established;
    }

    public boolean hasUnsentBytes() {
        return unsent.hasRemaining();
    }

    /** Leaves room in the target only if no complete record is left. */
    @Override
    public int read(ByteBuffer target) throws IOException {
        int start = target.position();
        try {
            flush();
            while (target.hasRemaining()) {
                if (decrypted.hasRemaining()) {
                    int count = Math.min(target.remaining(), decrypted.remaining());
                    target.put(decrypted.array(), decrypted.position(), count);
                    decrypted.position(decrypted.position() + count);
                } else if (status() == HandshakeStatus.NEED_WRAP) {
                    write(nothing);
                    if (hasUnsentBytes()) {
                        break;
                    }
                } else if (!unwrap()) {
                    int count = engine.isInboundDone() ? -1 : receive();
                    if (count < 0) {
                        return -1;
                    } else if (count == 0) {
                        break;
                    }
                }
            }
        } catch (SSLException e) {
            throw alerted(e);
        }
        return target.position() - start;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int start = source.position();
        try {
            while (flush() && (status() == HandshakeStatus.NEED_WRAP || status() == HandshakeStatus.NOT_HANDSHAKING && source.hasRemaining())) {
                if (wrap(source).bytesProduced() == 0 && engine.isOutboundDone()) {
                    throw new EOFException("the broker closed it");
                }
            }
        } catch (SSLException e) {
            throw alerted(e);
        }
        return source.position() - start;
    }

    /** Runs the engine's pending tasks, such as the validation of a certificate. */
    private HandshakeStatus status() {
        while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            engine.getDelegatedTask().run();
        }
        return engine.getHandshakeStatus();
    }

    /** Returns false if it needs more bytes, or the broker has ended the session. */
    private boolean unwrap() throws SSLException {
        try {
            return checked(engine.unwrap(received, decrypted.clear())).getStatus() == SSLEngineResult.Status.OK;
        } finally {
            decrypted.flip();
        }
    }

    private SSLEngineResult wrap(ByteBuffer source) throws SSLException {
        try {
            return checked(engine.wrap(source, unsent.clear()));
        } finally {
            unsent.flip();
        }
    }

    private SSLEngineResult checked(SSLEngineResult result) throws SSLException {
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("A TLS record is larger than " + BUFFER_BYTES + " bytes");
        }
        established |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
        return result;
    }

    private int receive() throws IOException {
        try {
            return socket.read(received.compact());
        } finally {
            received.flip();
        }
    }

    private boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            socket.write(unsent);
        }
        return !unsent.hasRemaining();
    }

    /** Tries to send the engine's alert, so that the broker can log the reason too. */
    private SSLException alerted(SSLException failure) {
        try {
            if (flush()) {
                wrap(nothing);
                flush();
            }
        } catch (IOException e) {
            // The connection has failed already, and the first failure has the reason.
        }
        return failure;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
