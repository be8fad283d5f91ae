package org.milena.broker.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.testing.Wiretap;

/**
 * A relay before an S3 server that stops one request at a chosen point, so that a test can kill a process while the request is certainly in
 * progress. The client never gets that request's response. All other requests pass.
 */
final class RequestTrap implements AutoCloseable {

    private static final String SEGMENT = "\\d+-\\d+-\\p{XDigit}{16}";
    private static final String UPLOAD = "PUT (\\S+/" + SEGMENT + ") HTTP";
    private static final String DELETION = "<Key>([^<]+/" + SEGMENT + ")</Key>";
    /** A fraction of the smallest segment. */
    private static final int PARTIAL_BYTES = 300_000;

    /** How far a request has got. At {@code SENT}, the server may be working on it. */
    private enum Stage { PARTLY_SENT, SENT, DONE }

    /** A kind of request, and how far it gets. */
    enum Point {
        UPLOAD_PARTLY_SENT(UPLOAD, Stage.PARTLY_SENT),
        UPLOAD_DONE(UPLOAD, Stage.DONE),
        MANIFEST_SENT("PUT (\\S+/manifest/\\d+) HTTP", Stage.SENT),
        DELETION_SENT(DELETION, Stage.SENT),
        DELETION_DONE(DELETION, Stage.DONE);

        private final Pattern request;
        private final Stage stage;

        Point(String request, Stage stage) {
            this.request = Pattern.compile(request);
            this.stage = stage;
        }
    }

    /**
     * @param caught   completes with the object's key when a request has reached the point
     * @param released to be completed by the test, which closes the request's connection
     */
    record Catch(Point point, CompletableFuture<String> caught, CompletableFuture<Void> released) {
    }

    private final AtomicReference<Catch> armed = new AtomicReference<>();
    private final Wiretap relay;

    RequestTrap(IntSupplier serverPort) {
        relay = new Wiretap(serverPort, Connection::new);
    }

    String endpoint() {
        return "http://127.0.0.1:" + relay.port();
    }

    Catch arm(Point point) {
        Catch next = new Catch(point, new CompletableFuture<>(), new CompletableFuture<>());
        armed.set(next);
        return next;
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }

    /** A request whose key is split between two reads is not recognized, so the next one is caught. */
    private final class Connection implements Wiretap.Observer {

        private volatile Catch claimed;
        private volatile String key;
        private int bytesSent;

        @Override
        public void passing(boolean isToServer, byte[] bytes, int length) throws IOException {
            String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            if (claimed == null) {
                if (isToServer) {
                    claim(text);
                }
            } else if (isToServer) {
                bytesSent += length;
                if (claimed.point().stage == Stage.PARTLY_SENT && bytesSent > PARTIAL_BYTES) {
                    hold();
                }
            } else if (!text.startsWith("HTTP/1.1 100")) {
                hold();
            }
        }

        private void claim(String request) {
            Catch wanted = armed.get();
            Matcher matcher = wanted == null ? null : wanted.point().request.matcher(request);
            if (matcher != null && matcher.find() && armed.compareAndSet(wanted, null)) {
                key = matcher.group(1);
                claimed = wanted;
                if (wanted.point().stage == Stage.SENT) {
                    wanted.caught().complete(key);
                }
            }
        }

        private void hold() throws IOException {
            claimed.caught().complete(key);
            claimed.released().join();
            throw new IOException("The request for " + key + " was caught");
        }
    }
}
