package org.milena.broker.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.milena.broker.cluster.ReferenceQueue.Rules;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;

/**
 * What a seed chooses for its {@link SimQueue}.
 *
 * @param passing   whether the group passes open transactions
 * @param selectors how many of the four members have a selector
 * @param hasBursts whether thousands of delayed records are written, so that the coordinator stores the state in pages
 * @param following whether one plain and one transactional member follow their keys
 */
record SimQueueOptions(Rules rules, boolean readCommitted, boolean passing, boolean earliest, int maxWaiting, int maxLocks, int selectors,
                       boolean hasBursts, boolean following, boolean prioritized) {

    static final int LOCK_MS = 1_500;
    static final int DELIVERY_LIMIT = 4;

    static SimQueueOptions draw(Random random) {
        boolean hasBursts = random.nextInt(5) == 0;
        boolean isPlain = !hasBursts && random.nextInt(6) == 0;
        Rules rules = new Rules(hasBursts || !isPlain && random.nextInt(3) > 0, !isPlain && random.nextInt(3) > 0,
                isPlain || random.nextBoolean() ? 0 : 50 + random.nextInt(700), random.nextInt(2_000), LOCK_MS, DELIVERY_LIMIT,
                random.nextInt(3) > 0, random.nextInt(3) == 0);
        boolean isSmall = random.nextInt(3) == 0;
        int maxWaiting = !isSmall && random.nextInt(6) > 0 ? 2_000_000 : hasBursts ? 600 + random.nextInt(600) : random.nextInt(12);
        int maxLocks = !isSmall && random.nextInt(6) > 0 ? 2_000 : hasBursts ? 100 : 3 + random.nextInt(8);
        int isolation = random.nextInt(8);
        return new SimQueueOptions(rules, isolation >= 4, isolation >= 5, hasBursts || random.nextInt(4) > 0, maxWaiting, maxLocks,
                isPlain ? 0 : 2 * random.nextInt(3), hasBursts, rules.ordered() && random.nextBoolean(), !isPlain && random.nextBoolean());
    }

    /** Whether the leader may read all records ahead, so that a higher priority must overtake. */
    boolean ranksAll() {
        return prioritized && maxWaiting > 1_000_000;
    }

    Map<String, String> groupConfig() {
        Map<String, String> config = new LinkedHashMap<>();
        if (rules.hasDeadLetters()) {
            config.put(ShareKeys.DEAD_LETTER_TOPIC, SimQueue.DEAD_LETTERS);
        }
        config.put(ShareKeys.ISOLATION_LEVEL, readCommitted ? "read_committed" : "read_uncommitted");
        config.put(ShareKeys.AUTO_OFFSET_RESET, earliest ? "earliest" : "latest");
        config.put(ShareKeys.PARTITION_MAX_RECORD_LOCKS, String.valueOf(maxLocks));
        config.put(QueueOptions.DELAYED_DELIVERY, String.valueOf(rules.delayed()));
        config.put(QueueOptions.KEY_ORDER, String.valueOf(rules.ordered()));
        config.put(QueueOptions.PASS_DELAYED, String.valueOf(rules.passesDelayed()));
        config.put(QueueOptions.PASS_OPEN_TRANSACTIONS, String.valueOf(passing));
        config.put(QueueOptions.PRIORITY, String.valueOf(prioritized));
        config.put(QueueOptions.BACKOFF_MS, String.valueOf(rules.backoffMs()));
        config.put(QueueOptions.MAX_BACKOFF_MS, String.valueOf(rules.maxBackoffMs()));
        config.put(QueueOptions.MAX_WAITING_RECORDS, String.valueOf(maxWaiting));
        return config;
    }
}
