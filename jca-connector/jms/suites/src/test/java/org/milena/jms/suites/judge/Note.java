package org.milena.jms.suites.judge;

import jakarta.jms.Message;

/**
 * A message that a program sends.
 *
 * @param number    its body, which is unique in the program
 * @param group     null for none
 * @param color     a property for selectors; null for none
 * @param isForeign whether another connection sends it
 */
record Note(int number, String group, String color, int priority, Timing timing, boolean isForeign) {

    /** The time to live or the delivery delay. */
    enum Timing {
        PLAIN, LIVES_AN_HOUR, EXPIRED, DELAYED_BRIEFLY, DELAYED_AN_HOUR
    }

    boolean isDelayed() {
        return timing == Timing.DELAYED_BRIEFLY || timing == Timing.DELAYED_AN_HOUR;
    }

    boolean isExpired() {
        return timing == Timing.EXPIRED;
    }

    @Override
    public String toString() {
        return "m" + number + (group == null ? "" : " group=" + group) + (color == null ? "" : " color=" + color)
                + (priority == Message.DEFAULT_PRIORITY ? "" : " priority=" + priority) + (timing == Timing.PLAIN ? "" : " " + timing)
                + (isForeign ? " foreign" : "");
    }
}
