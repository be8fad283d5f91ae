package org.milena.jms.suites.judge;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** What a program may use. {@code -Djudge.off=PRIORITY,TOPICS} switches features off. */
enum Feature {
    TRANSACTIONS,
    XA,
    CLIENT_ACKNOWLEDGE,
    /** Rollback, recover, and the close of a session that holds messages. */
    REDELIVERY,
    DEAD_LETTERS,
    /** Plain subscribers. */
    TOPICS,
    DURABLE_SUBSCRIPTIONS,
    /** Shared ones that are not durable. */
    SHARED_SUBSCRIPTIONS,
    SELECTORS,
    NO_LOCAL,
    RECEIVE_NO_WAIT,
    BROWSERS,
    DELIVERY_DELAY,
    GROUPS,
    /** A session that holds a group's message receives the group's next ones. */
    GROUP_BATCHES,
    /** It also receives them through another consumer with the same selector. This needs {@link #GROUP_BATCHES}. */
    GROUP_BATCHES_ACROSS_CONSUMERS,
    /** The rules for groups in which Milena departs from Artemis. A program that depends on one runs only on Milena. */
    GROUPS_UNLIKE_ARTEMIS,
    PRIORITY,
    EXPIRY,
    /** An expired message reaches the expiry queue, and frees its group, although no consumer passes it. This needs {@link #EXPIRY}. */
    EXPIRY_WITHOUT_CONSUMER;

    static Set<Feature> enabled() {
        Set<Feature> features = EnumSet.allOf(Feature.class);
        Arrays.stream(System.getProperty("judge.off", "").split(",")).filter(name -> !name.isBlank())
                .forEach(name -> features.remove(valueOf(name.trim())));
        return features;
    }
}
