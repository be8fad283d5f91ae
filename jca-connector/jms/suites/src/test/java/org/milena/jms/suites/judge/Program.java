package org.milena.jms.suites.judge;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.jms.suites.judge.Step.Source;

/**
 * Steps with their predicted results.
 *
 * @param runsOnArtemis false if Artemis would give another result, for a reason that {@link Model} lists
 * @param pairs         the features that meet in it
 */
record Program(List<Line> lines, boolean runsOnArtemis, Set<Pair> pairs) {

    /**
     * A step and its result.
     *
     * @param expected   the messages that the step sees
     * @param ordered    false if their order is open, and they are compared after sorting
     * @param groupSizes how many messages of each group are unfinished after the step
     */
    record Line(Step step, List<String> expected, boolean ordered, Map<Source, Map<String, Long>> groupSizes) {

        @Override
        public String toString() {
            boolean hasResult = step instanceof Step.Receive || step instanceof Step.Browse || step instanceof Step.Empty;
            return hasResult ? step + " -> " + expected : step.toString();
        }
    }

    /** The text by which a received message is compared. */
    static String delivery(String body, boolean redelivered, int deliveryCount) {
        return body + (redelivered ? " redelivered" : "") + " count=" + deliveryCount;
    }

    /** The first lines, as text. */
    String listing(int count) {
        return lines.stream().limit(count).map(line -> "    " + line).collect(Collectors.joining("\n"));
    }
}
