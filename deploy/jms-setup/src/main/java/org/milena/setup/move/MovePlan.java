package org.milena.setup.move;

import java.util.List;
import java.util.Map;

/**
 * What a move needs to know of an Artemis that is no longer in the server's configuration.
 *
 * @param sharedSubscriptions by {@code clientId.name}, the client id that the consumer has with Milena, or the empty string for none. Artemis does
 *                            not store whether a subscription is shared
 * @param addressSettings     the empty string if there are none
 * @param mayAbandon          whether the journals may have fewer messages than were counted
 */
public record MovePlan(List<Journal> journals, Map<String, String> sharedSubscriptions, String addressSettings, boolean mayAbandon) {

    /**
     * The directories of one Artemis server.
     *
     * @param counts the persistent messages of each of its queues, shortly before it stopped
     */
    public record Journal(String bindings, String messages, String largeMessages, String paging, Map<String, Long> counts) {
    }
}
