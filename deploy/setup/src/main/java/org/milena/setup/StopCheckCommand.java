package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The part of {@code bin/milena stop} that asks the server whether it can be stopped now. */
public final class StopCheckCommand {

    private static final int TIMEOUT_MS = 6_000;
    private static final long POLL_MS = 2_000;
    private static final int MAX_UNANSWERED = 5;
    private static final String UNANSWERED = "";
    private static final String STANDALONE = "standalone";
    /** Waiting does not change these checks. */
    private static final List<String> LASTING = List.of(STANDALONE, "replication-factor");

    /** A check that is down. */
    private record Objection(String check, String reason) {

        static Objection parse(String line) {
            String[] parts = line.split(": ", 2);
            return new Objection(parts[0], parts[parts.length - 1]);
        }
    }

    /** The request goes to this machine, and has no secret. It must also work when the certificate has expired. */
    private static final class AnyCertificate implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            throw new UnsupportedOperationException("This command is no server");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            // See the class.
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private final URI question;
    private final PrintWriter err;

    /** @param accepted topics, separated by commas */
    StopCheckCommand(String console, String accepted, PrintWriter err) {
        this.question = URI.create(console + "health/stoppable?accept=" + URLEncoder.encode(accepted, UTF_8));
        this.err = err;
    }

    /** The arguments are the console's URL, the accepted topics, {@code wait} or {@code warn}, and the server's process id. */
    public static void main(String[] arguments) throws InterruptedException {
        StopCheckCommand command = new StopCheckCommand(arguments[0], arguments[1], new PrintWriter(System.err, true, UTF_8));
        if (arguments[2].equals("warn")) {
            command.warn();
        } else if (!command.await(() -> ProcessHandle.of(Long.parseLong(arguments[3])).isPresent(), POLL_MS)) {
            System.exit(1);
        }
    }

    /** Whoever stops a standalone broker knows what that means. */
    void warn() {
        List<Objection> objections = ask().stream().filter(objection -> !objection.check().equals(STANDALONE)).toList();
        if (!objections.isEmpty()) {
            print("This broker is stopped although that may interrupt clients. stop --wait would avoid that.", objections);
        }
    }

    /** Returns false if waiting cannot help. */
    boolean await(BooleanSupplier isRunning, long pollMs) throws InterruptedException {
        List<Objection> reported = List.of();
        int unanswered = 0;
        while (true) {
            List<Objection> objections = ask();
            if (objections.isEmpty() || !isRunning.getAsBoolean()) {
                return true;
            }
            if (objections.stream().anyMatch(objection -> LASTING.contains(objection.check()))) {
                print("This broker is not stopped. To accept the downtime of topics, add --accept TOPIC,... or --accept '*'.", objections);
                return false;
            }
            unanswered = objections.get(0).check().equals(UNANSWERED) ? unanswered + 1 : 0;
            if (unanswered == MAX_UNANSWERED) {
                print("This broker is not stopped. Ask another one at /health/stoppable?broker=ID, and then stop it without --wait.", objections);
                return false;
            }
            if (!objections.equals(reported)) {
                print("Waiting until this broker can be stopped.", objections);
                reported = objections;
            }
            TimeUnit.MILLISECONDS.sleep(pollMs);
        }
    }

    private void print(String heading, List<Objection> objections) {
        err.println("milena: " + heading);
        objections.forEach(objection -> err.println("  " + objection.reason()));
    }

    private List<Objection> ask() {
        try {
            HttpURLConnection connection = open();
            int status = connection.getResponseCode();
            if (status == HttpURLConnection.HTTP_OK) {
                return List.of();
            }
            try (InputStream body = connection.getErrorStream()) {
                boolean isAnswer = status == HttpURLConnection.HTTP_UNAVAILABLE && body != null
                        && String.valueOf(connection.getContentType()).startsWith("text/plain");
                return isAnswer ? new String(body.readAllBytes(), UTF_8).lines().map(Objection::parse).toList() : unanswered("status " + status);
            }
        } catch (IOException | GeneralSecurityException e) {
            return unanswered(e.toString());
        }
    }

    private List<Objection> unanswered(String cause) {
        return List.of(new Objection(UNANSWERED, question + " gives no answer: " + cause));
    }

    private HttpURLConnection open() throws IOException, GeneralSecurityException {
        HttpURLConnection connection = (HttpURLConnection) question.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection https) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyCertificate()}, null);
            https.setSSLSocketFactory(context.getSocketFactory());
            https.setHostnameVerifier((host, session) -> true);
        }
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "text/plain");
        return connection;
    }
}
