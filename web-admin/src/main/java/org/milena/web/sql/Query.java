package org.milena.web.sql;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** A persistent query. An unknown figure is -1 or null, and a missing text is empty. */
public record Query(String name, String sql, String author, Instant created, List<String> sources, String sink, String onError,
        String deadLetterTopic, String state, String cause, String server, long lag, double recordsIn, double recordsOut, long lateRecords,
        long unreadableRecords, long stateBytes, Instant lastCheckpoint, boolean outputLost) {

    private static final List<String> STATES = List.of("starting", "running", "restarting", "pausing", "paused", "finished", "failed", "waiting");

    static Query of(JsonObject json) {
        return new Query(json.getString("name"), json.getString("sql", ""), json.getString("author", ""), Members.time(json, "created"),
                Members.texts(json, "sources"), json.getString("sink", ""), json.getString("onError", "fail"), json.getString("deadLetterTopic", ""),
                json.getString("state", ""), json.getString("cause", ""), json.getString("server", ""), Members.count(json, "lag"),
                Members.number(json, "recordsInPerSecond"), Members.number(json, "recordsOutPerSecond"), Members.count(json, "lateRecords"),
                Members.count(json, "unreadableRecords"), Members.count(json, "stateBytes"), Members.time(json, "lastCheckpoint"),
                json.getBoolean("outputLost", false));
    }

    /** The state in the user's language. */
    public String label() {
        return STATES.contains(state) ? Texts.of("Sql", "state." + state) : state;
    }

    /** The kind of the state's badge. */
    public String badge() {
        return switch (state) {
            case "running" -> "good";
            case "failed" -> "bad";
            case "restarting", "waiting" -> "warn";
            case "starting", "pausing" -> "info";
            default -> "neutral";
        };
    }

    /** What the user can do in this state: {@code pause}, {@code resume}, {@code accept-loss} or {@code none}. */
    public String action() {
        return switch (state) {
            case "paused", "failed" -> outputLost ? "accept-loss" : "resume";
            case "pausing", "finished" -> "none";
            default -> "pause";
        };
    }

    public String rateIn() {
        return rate(recordsIn);
    }

    public String rateOut() {
        return rate(recordsOut);
    }

    private static String rate(double perSecond) {
        return perSecond < 0 ? Format.count(-1) : Format.rate(perSecond) + "/s";
    }
}
