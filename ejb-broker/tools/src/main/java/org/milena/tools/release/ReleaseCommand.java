package org.milena.tools.release;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.tools.common.CommandLine;
import org.milena.tools.common.Connections;
import org.milena.tools.common.Terminal;
import org.milena.tools.common.ToolException;
import org.milena.tools.release.HeldTopics.Topic;

/** Lists the held topics with what their release deletes, and releases them after a confirmation. */
public record ReleaseCommand(Terminal terminal, Clock clock) {

    private static final String TOPIC = "--topic";
    private static final String USAGE = """
            Usage: milena backup release --bootstrap-server HOST:PORT[,HOST:PORT...] [OPTIONS]

            A restore holds the retention and the compaction of all topics. This shows what they would delete, and then resumes them.

            --command-config FILE  a Kafka client's properties file with security.protocol, ssl.* and sasl.*
            --topic NAME[,NAME]    only these topics
            --yes                  skips the confirmation
            --timeout-ms MS        how long to wait for each response (default: 30000)
            --help                 prints this help

            Exit code: 0 on success, 1 on failure.""";

    public static void main(String... args) {
        System.exit(new ReleaseCommand(Terminal.system(), Clock.systemUTC()).run(args));
    }

    /** Returns the exit code. */
    int run(String... args) {
        try {
            CommandLine line = CommandLine.parse(Set.of(TOPIC), args);
            if (line.wantsHelp()) {
                terminal.out().println(USAGE);
                return 0;
            }
            CommandLine.check(line.words().isEmpty(), "Unexpected argument: " + String.join(" ", line.words()));
            try (Connections connections = new Connections(line.bootstrap(), line.timeoutMs(), line.security())) {
                release(new HeldTopics(connections), line);
            }
            return 0;
        } catch (ToolException e) {
            return terminal.fail(e, USAGE);
        }
    }

    private void release(HeldTopics cluster, CommandLine line) throws ToolException {
        String names = line.options().get(TOPIC);
        List<Topic> topics = cluster.list(names == null ? List.of() : List.of(names.strip().split("\\s*,\\s*")), clock.millis());
        if (topics.isEmpty()) {
            terminal.out().println(names == null ? "No topic that this principal may describe is held." : "None of these topics is held.");
            return;
        }
        topics.forEach(topic -> terminal.out().println(topic.name() + ": " + effects(topic)));
        terminal.out().println("Committed offsets in these topics can expire again. To keep records, first change the configs of their topic.");
        if (!line.isConfirmed()) {
            terminal.confirm("release");
        }
        Map<String, String> failures = cluster.release(topics.stream().map(Topic::name).toList());
        terminal.out().println("Released topics: " + (topics.size() - failures.size()) + ".");
        if (!failures.isEmpty()) {
            failures.forEach((name, cause) -> terminal.err().println(name + ": " + cause));
            throw new ToolException("Topics that are still held: " + failures.size());
        }
    }

    private static String effects(Topic topic) {
        List<String> effects = new ArrayList<>();
        if (topic.cutoffMs().isPresent()) {
            String count = topic.expired().isPresent() ? "about " + topic.expired().getAsLong() : "an unknown number, as a partition is unavailable";
            effects.add("retention.ms deletes the records before " + Instant.ofEpochMilli(topic.cutoffMs().getAsLong()) + " (" + count + ")");
        }
        topic.maxBytes().ifPresent(bytes -> effects.add("retention.bytes deletes the oldest records beyond " + bytes + " bytes in a partition"));
        if (topic.isCompacted()) {
            effects.add("compaction keeps only the latest record of each key, and none without a key");
        }
        return (effects.isEmpty() ? "nothing is deleted" : String.join("; ", effects)) + ".";
    }
}
