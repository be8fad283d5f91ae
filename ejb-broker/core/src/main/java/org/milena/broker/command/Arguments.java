package org.milena.broker.command;

import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.backup.restore.Selection;

/**
 * A command line that has been checked.
 *
 * @param nodes     null unless they are given
 * @param clusterId null unless it is given
 * @param export    the directory for the records after a restored point; null unless it is given
 * @param flags     those of {@link #INSECURE} and {@link #TIERED} that are given
 */
record Arguments(Action action, Selection selection, Nodes nodes, String clusterId, Path export, Set<String> flags) {

    static final String INSECURE = "--insecure";
    static final String TIERED = "--tiered";

    /** What a command line asks for: its words, the option that selects it if there is one, and its other options. */
    enum Action {
        HELP("help", null),
        FOLLOW("restore", "--follow", "--nodes", "--cluster", INSECURE),
        REHEARSE("restore", "--rehearsal", "--at", "--point", "--partial", "--nodes", "--cluster", INSECURE),
        RESTORE("restore", null, "--at", "--point", "--partial", "--nodes", "--cluster", INSECURE),
        CANCEL("promote", "--cancel", "--cluster"),
        PROMOTE_WITHOUT_BUCKET("promote", "--without-bucket", "--point", INSECURE),
        PROMOTE_PLANNED("promote", "--planned", "--cluster"),
        PROMOTE("promote", null, "--at", "--point", "--partial", "--cluster"),
        LIST("backup list", null, "--cluster"),
        VERIFY("backup verify", null, "--at", "--point", "--partial", "--cluster", TIERED),
        TAIL("backup tail", null, "--point", "--cluster", "--export");

        private final String words;
        private final String selector;
        private final Set<String> options;

        Action(String words, String selector, String... options) {
            this.words = words;
            this.selector = selector;
            this.options = Set.of(options);
        }

        private String typed() {
            return selector == null ? words : words + " " + selector;
        }
    }

    /** The command line is wrong. */
    static final class UsageException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    static final String USAGE = """
            Usage: milena restore [--at TIME | --point ID] [--partial] [--rehearsal] [--nodes ID[=RACK],...]
                   milena restore --follow [--nodes ID[=RACK],...]
                   milena promote [--at TIME | --point ID] [--partial]
                   milena promote --planned | --cancel
                   milena promote --without-bucket [--point ID]
                   milena backup list
                   milena backup verify [--at TIME | --point ID] [--partial] [--tiered]
                   milena backup tail [--export DIRECTORY] [--point ID]
                   milena backup release --help

            restore fills this node's empty log directories from a recovery point. Run it on each node, before the server starts.
            promote fences the cluster that writes the points, and makes the standby nodes stop at one. Run it once, on any machine.
            backup lists the times that can be restored, or downloads and checks one point. After damage, the cluster uploads a new base.
            backup tail lists the records on this node of a replaced cluster that came after the restored point.
            All of them read the server's configs, which name the bucket.

              --at TIME         the last point of this time or earlier, such as 2027-03-01T14:30:00Z or '2027-03-01 15:30:00.5+01'.
                                Default: the newest
              --point ID        the point with this id
              --partial         accepts a point that lacks records or has lost them to damage, and so may split transactions
              --insecure        accepts that this node lacks the TLS, the logins or the ACLs that the point's cluster had
              --tiered          also downloads the objects of tiered storage
              --export DIR      writes the records to one file of JSON lines for each partition
              --rehearsal       restores a copy that only reads the bucket, and runs neither connectors nor SQL queries
              --follow          keeps this node at the newest point as a standby, and ends when it is promoted
              --nodes LIST      all node ids of the new cluster with their racks, the same on each node. Default: the point's brokers
              --planned         promotes only the old cluster's final point, so that nothing is lost
              --cancel          undoes a promotion before a new server has started
              --without-bucket  promotes this stopped standby node from its disk. Without --point, lists the points that it has
              --cluster ID      selects a cluster, if the bucket has several

            Exit code: 0 on success, 1 on failure, 2 for a wrong command line.""";

    private static final Set<String> WITH_VALUE = Set.of("--at", "--point", "--nodes", "--cluster", "--export");
    private static final Set<String> FLAGS = Set.of("--partial", "--rehearsal", "--follow", "--planned", "--cancel", "--without-bucket", INSECURE,
            TIERED);
    /** ISO 8601, or as PostgreSQL prints a time: with a space, and an offset that may have only hours. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().parseCaseInsensitive().append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendOffset("+HH:mm:ss", "Z").toFormatter(Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    private static final Pattern NODE = Pattern.compile("(\\d{1,10})(?:=(.+))?");

    static Arguments parse(List<String> line, long nowMs) {
        if (line.contains("--help") || line.contains("-h")) {
            return new Arguments(Action.HELP, null, null, null, null, Set.of());
        }
        Deque<String> rest = new ArrayDeque<>(line);
        String words = String.valueOf(rest.poll());
        if (words.equals("backup") && !rest.isEmpty()) {
            words += " " + rest.remove();
        }
        Map<String, String> options = options(rest);
        Action action = action(words, options.keySet());
        for (String name : options.keySet()) {
            check(name.equals(action.selector) || action.options.contains(name), action.typed() + " does not take " + name);
        }
        return new Arguments(action, selection(options, nowMs), options.containsKey("--nodes") ? nodes(options.get("--nodes")) : null,
                options.get("--cluster"), options.containsKey("--export") ? Path.of(options.get("--export")) : null,
                Stream.of(INSECURE, TIERED).filter(options::containsKey).collect(Collectors.toSet()));
    }

    private static Action action(String words, Set<String> options) {
        return Arrays.stream(Action.values()).filter(each -> each.words.equals(words) && (each.selector == null || options.contains(each.selector)))
                .findFirst()
                .orElseThrow(() -> new UsageException("The command must be restore, promote, or backup with list, verify, tail or release"));
    }

    private static Map<String, String> options(Deque<String> rest) {
        Map<String, String> options = new LinkedHashMap<>();
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            String[] parts = argument.split("=", 2);
            String value = "";
            if (WITH_VALUE.contains(parts[0])) {
                value = parts.length == 2 ? parts[1] : rest.poll();
                check(value != null && !value.isBlank() && !FLAGS.contains(value), parts[0] + " needs a value");
            } else {
                check(FLAGS.contains(argument), "There is no option '" + argument + "'");
            }
            check(options.put(parts[0], value) == null, parts[0] + " is given twice");
        }
        return options;
    }

    private static Selection selection(Map<String, String> options, long nowMs) {
        String time = options.get("--at");
        String point = options.get("--point");
        check(time == null || point == null, "Give either --at or --point");
        return new Selection(point == null ? null : point(point), time == null ? Long.MAX_VALUE : timeMs(time, nowMs),
                options.containsKey("--partial"));
    }

    private static PointId point(String text) {
        try {
            return PointId.parse(text);
        } catch (BackupException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private static long timeMs(String text, long nowMs) {
        Instant time;
        try {
            time = OffsetDateTime.parse(text.strip().replaceFirst(" ", "T"), TIME).toInstant();
        } catch (DateTimeParseException e) {
            throw new UsageException("'" + text + "' is not a time with an offset, such as 2027-03-01T14:30:00Z or '2027-03-01 15:30:00+01'");
        }
        Instant now = Instant.ofEpochMilli(nowMs);
        check(!time.isAfter(now), text + " is in the future: it is now " + now + ". Check its offset, or leave out --at for the newest point");
        check(!time.isBefore(Instant.EPOCH), text + " is before 1970");
        return time.toEpochMilli();
    }

    private static Nodes nodes(String list) {
        Map<Integer, String> racks = new HashMap<>();
        for (String entry : list.split(",", -1)) {
            Matcher node = NODE.matcher(entry.strip());
            check(node.matches() && Long.parseLong(node.group(1)) <= Integer.MAX_VALUE,
                    "--nodes has '" + entry + "', but must be like 1,2,3 or 1=zone-a,2=zone-b,3=zone-c");
            String rack = node.group(2) == null ? "" : node.group(2).strip();
            check(racks.put(Integer.valueOf(node.group(1)), rack) == null, "--nodes has node " + node.group(1) + " twice");
        }
        return new Nodes(racks);
    }

    private static void check(boolean isRight, String message) {
        if (!isRight) {
            throw new UsageException(message);
        }
    }
}
