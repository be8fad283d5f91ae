package org.milena.web.connect;

import java.util.Arrays;

/** The state of a connector or task, as Connect names it. Only the console has BLOCKED, for a running task that cannot write. */
public enum State {
    RUNNING("good"), PAUSED("neutral"), STOPPED("neutral"), FAILED("bad"), BLOCKED("bad"), RESTARTING("warn"), UNASSIGNED("warn");

    private final String badge;

    State(String badge) {
        this.badge = badge;
    }

    /** A connector that has no status yet, or is being deleted, runs on no worker. */
    static State of(String name) {
        return Arrays.stream(values()).filter(state -> state.name().equals(name)).findFirst().orElse(UNASSIGNED);
    }

    public String getBadge() {
        return badge;
    }

    /** Whether the state is expected to change within seconds. */
    public boolean isTransitional() {
        return this == RESTARTING || this == UNASSIGNED;
    }
}
