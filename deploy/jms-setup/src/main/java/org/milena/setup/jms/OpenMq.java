package org.milena.setup.jms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the backlog of Payara's OpenMQ from the tables that {@code imqcmd} prints. */
record OpenMq(Path payara, String address, String user, String password, Path passwordFile) {

    /** Name, type, state, producers and consumers with their wildcards, and then the messages: all, remote, unacknowledged and delayed. */
    private static final Pattern DESTINATION = Pattern.compile("(\\S+) +(Queue|Topic)\\b.*?(?: +[-\\d]+){4} +(\\d+) +\\d+ +\\d+ +(\\d+) +\\S+");
    /** Name with the client id, topic, durability and messages. */
    private static final Pattern SUBSCRIPTION = Pattern.compile("(.+?) +(\\S+) +true +(\\d+) .*");
    private static final Pattern REMOTE_CONNECTION = Pattern.compile("\\d+ +\\S+ +(ssl|https?|wss?)?jms .*");

    void readBacklog(Findings findings) throws IOException {
        Path file = passwordFile == null ? Files.createTempFile("milena-jms", ".pass") : passwordFile;
        try {
            if (passwordFile == null) {
                Files.writeString(file, "imq.imqcmd.password=" + password + "\n");
            }
            read(list("dst", file), subscriptions(file, findings), list("txn", file), list("cxn", file), findings);
        } catch (SwitchException e) {
            findings.abandons("OpenMQ's messages cannot be counted: " + e.getMessage() + "\n  Check the broker and --openmq-password-file");
        } finally {
            if (passwordFile == null) {
                Files.delete(file);
            }
        }
    }

    static void read(String destinations, String subscriptions, String transactions, String connections, Findings findings) {
        List<Matcher> rows = rows(destinations, DESTINATION);
        if (rows.isEmpty() || rows.size() != rows(destinations, Pattern.compile("\\S+ +(Queue|Topic)\\b.*")).size()) {
            throw new SwitchException("imqcmd printed an unknown table: " + destinations);
        }
        rows.forEach(row -> findings.backlog((row.group(2).equals("Queue") ? "queue " : "topic ") + row.group(1), Long.parseLong(row.group(3)),
                Long.parseLong(row.group(4))));
        rows(subscriptions, SUBSCRIPTION)
                .forEach(row -> findings.subscription(row.group(1).replaceAll(" +", " "), row.group(2), Long.parseLong(row.group(3)), 0));
        findings.inDoubt(rows(transactions, Pattern.compile("\\d+ +PREPARED .*")).size());
        findings.remoteClients(rows(connections, REMOTE_CONNECTION).size());
    }

    /** OpenMQ fails to list them while a bean is subscribed. The table of destinations counts their messages too. */
    private String subscriptions(Path file, Findings findings) throws IOException {
        try {
            return list("dur", file);
        } catch (SwitchException e) {
            findings.note("OpenMQ did not list its durable subscriptions. They are not copied, and begin again when their subscribers connect.");
            return "";
        }
    }

    private String list(String kind, Path file) throws IOException {
        return new Tool(List.of("sh", payara.resolve("mq/bin/imqcmd").toString())).require("list", kind, "-b", address, "-u", user,
                "-passfile", file.toString(), "-javahome", System.getProperty("java.home"));
    }

    private static List<Matcher> rows(String table, Pattern row) {
        return table.lines().map(line -> row.matcher(line.strip())).filter(Matcher::matches).toList();
    }
}
