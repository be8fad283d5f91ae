package org.milena.setup.jms;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** What an inspection of a server has found, as lines for the operator. */
final class Findings {

    private final Set<String> deployments = new LinkedHashSet<>();
    private final Set<String> backlog = new LinkedHashSet<>();
    private final Set<String> changes = new LinkedHashSet<>();
    private final Set<String> differences = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> refusals = new LinkedHashSet<>();
    private final boolean abandonMessages;

    Findings(boolean abandonMessages) {
        this.abandonMessages = abandonMessages;
    }

    void affects(String deployment, String how) {
        deployments.add(deployment + ": " + how);
    }

    /** @param unconsumed includes the scheduled messages and those that are being delivered */
    void backlog(String destination, long unconsumed, long scheduled) {
        count(destination, unconsumed, scheduled);
        if (unconsumed > 0) {
            abandons("The old provider has unconsumed messages, which are not copied. Stop the senders and let the receivers finish");
        }
    }

    /** Like {@link #backlog}, for messages that will be moved. */
    void count(String destination, long unconsumed, long scheduled) {
        backlog.add(destination + ": " + unconsumed + " unconsumed" + (scheduled > 0 ? ", of which " + scheduled + " scheduled" : ""));
    }

    void subscription(String name, String topic, long unconsumed, long scheduled) {
        backlog("durable subscription " + name + " of " + topic, unconsumed, scheduled);
        note("Durable subscriptions are not copied. Each collects messages again once its subscriber has connected to Milena.");
    }

    void inDoubt(long transactions) {
        backlog.add("transactions in doubt: " + transactions);
        if (transactions > 0) {
            refuse("The old provider has transactions in doubt, which could not be recovered afterwards. Wait for recovery, or complete them.");
        }
    }

    void remoteClients(long connections) {
        if (connections > 0) {
            abandons("Remote clients have " + connections + " connections to the old provider, which will stop. Move them to Milena first");
        }
    }

    /** A refusal that {@code --abandon-messages} overrides. */
    void abandons(String causeAndRemedy) {
        if (!abandonMessages) {
            refuse(causeAndRemedy + ", or pass --abandon-messages.");
        }
    }

    void change(String description) {
        changes.add(description);
    }

    /** A behaviour that changes, or may change, and that does not prevent the switch. */
    void differs(String difference) {
        differences.add(difference);
    }

    void note(String note) {
        notes.add(note);
    }

    void refuse(String causeAndRemedy) {
        refusals.add(causeAndRemedy);
    }

    boolean hasChanges() {
        return !changes.isEmpty();
    }

    boolean isRefused() {
        return !refusals.isEmpty();
    }

    String refusals() {
        return String.join(System.lineSeparator(), refusals);
    }

    void print(PrintWriter out) {
        print(out, "Affected deployments", deployments);
        print(out, "The old provider", backlog);
        print(out, "Changes", changes);
        print(out, "Different with Milena", differences);
        print(out, "Notes", notes);
        print(out, "Refused", refusals);
    }

    private static void print(PrintWriter out, String heading, Collection<String> lines) {
        if (!lines.isEmpty()) {
            out.println(heading + ":");
            lines.forEach(line -> out.println("  " + line));
            out.println();
        }
    }
}
