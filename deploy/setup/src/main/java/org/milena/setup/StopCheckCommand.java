package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;
import org.milena.common.http.ServerTrust;

/** The part of {@code bin/milena stop} that asks the server whether it can be stopped now. */
public final class StopCheckCommand {

    private static final HttpLimits LIMITS = new HttpLimits(Duration.ofSeconds(6), Duration.ofSeconds(6), 1 << 20);
    private static final int UNAVAILABLE = 503;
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

    private final String question;
    private final PrintWriter err;

    /** @param accepted topics, separated by commas */
    StopCheckCommand(String console, String accepted, PrintWriter err) {
        this.question = console + "health/stoppable?accept=" + URLEncoder.encode(accepted, UTF_8);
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

    /** A standalone broker gets no warning, because each of its stops interrupts clients. */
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

    /** Any certificate is trusted, even an expired one, because the request stays on this machine and has no secret. */
    private List<Objection> ask() {
        try {
            HttpRequest request = new HttpRequest("GET", question).header("Accept", "text/plain").tls(ServerTrust.pinned(certificate -> true));
            HttpResponse response = HttpSender.sendDirect(request, LIMITS);
            if (response.isSuccess()) {
                return List.of();
            }
            boolean hasReasons = response.status() == UNAVAILABLE && String.valueOf(response.contentType()).startsWith("text/plain");
            return hasReasons && !response.body().isBlank() ? response.body().lines().map(Objection::parse).toList()
                    : unanswered("status " + response.status());
        } catch (IOException e) {
            return unanswered(e.toString());
        }
    }

    private List<Objection> unanswered(String cause) {
        return List.of(new Objection(UNANSWERED, question + " gives no answer: " + cause));
    }
}
