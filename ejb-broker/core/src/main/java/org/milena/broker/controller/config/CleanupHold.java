package org.milena.broker.controller.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.config.ConfigChange.Operation;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.log.LogConfig;

/** Decides whether a change of a topic's configs ends the hold that a restore has put on its cleanup. */
final class CleanupHold {

    private CleanupHold() {
    }

    /**
     * The hold ends if the change names it, or all the configs by which records could be deleted. A tool that replaces all configs does not know it.
     *
     * @param next is corrected
     */
    static void keepUnlessReleased(List<Operation> operations, Map<String, String> current, Map<String, String> next) {
        List<String> named = operations.stream().map(Operation::key).toList();
        if (!LogConfig.isCleanupHeld(current) || named.contains(RetentionKeys.CLEANUP_HELD)) {
            return;
        }
        Map<String, String> confirmed = new HashMap<>(next);
        confirmed.keySet().retainAll(named);
        boolean namesRetention = confirmed.containsKey("retention.ms") && confirmed.containsKey("retention.bytes");
        if (namesRetention && confirmed.containsKey("cleanup.policy")) {
            next.remove(RetentionKeys.CLEANUP_HELD);
        } else {
            next.put(RetentionKeys.CLEANUP_HELD, "true");
        }
    }
}
