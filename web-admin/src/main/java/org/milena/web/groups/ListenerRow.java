package org.milena.web.groups;

import java.util.Map;
import org.milena.broker.api.operation.GroupListener;
import org.milena.web.page.Texts;

/** A listener in the table of a group's page. A state that this release does not know is shown as it was reported. */
public record ListenerRow(GroupListener status) {

    private static final Map<String, String> BADGES = Map.of("CONNECTING", "info", "RUNNING", "good", "RETRYING", "warn", "OUTAGE", "bad",
            "STUCK", "bad", "PAUSED", "neutral", "SUSPENDED", "neutral", "STOPPED", "neutral");

    public String badge() {
        return BADGES.getOrDefault(status.state(), "neutral");
    }

    public String stateLabel() {
        return BADGES.containsKey(status.state()) ? Texts.of("Groups", "listener.state." + status.state()) : status.state();
    }
}
