package org.milena.web.health;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.StopCheck;

/** The arguments of a {@link StopCheck}. */
public record StopQuery(OptionalInt broker, Set<String> accepted) {

    /**
     * Both parameters may be null.
     *
     * @param accepted lists of topics, separated by commas
     * @throws IllegalArgumentException if the broker is no id
     */
    public static StopQuery of(String broker, String[] accepted) {
        if (broker != null && !broker.matches("\\d{1,9}")) {
            throw new IllegalArgumentException("The parameter broker must be a broker's id.");
        }
        Set<String> topics = Stream.ofNullable(accepted).flatMap(Arrays::stream).flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip).collect(Collectors.toSet());
        return new StopQuery(broker == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(broker)), topics);
    }

    /**
     * Blocks for up to a few seconds.
     *
     * @throws IllegalArgumentException if no such broker is registered
     */
    public Map<String, Check> answer() {
        return BrokerStatus.current().stopCheck().map(check -> check.check(broker, accepted).toCompletableFuture().join())
                .orElse(Map.of("started", Check.down("This broker is starting or stopping, so it cannot tell.")));
    }

    public static List<String> reasons(Map<String, Check> checks) {
        return checks.values().stream().filter(check -> !check.up()).map(StopQuery::reason).toList();
    }

    /** A line with the name and the reason of each check that is down. */
    public static String lines(Map<String, Check> checks) {
        return checks.entrySet().stream().filter(check -> !check.getValue().up())
                .map(check -> check.getKey() + ": " + reason(check.getValue()) + "\n").collect(Collectors.joining());
    }

    private static String reason(Check check) {
        return check.data().get(Check.REASON).replaceAll("\\s+", " ");
    }
}
