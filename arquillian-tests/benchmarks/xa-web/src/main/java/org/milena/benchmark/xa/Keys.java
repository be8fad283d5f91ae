package org.milena.benchmark.xa;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The keys of the ordered workload. A message's id determines its key and its position among the messages of that key. */
final class Keys {

    static final int COUNT = 1000;

    private Keys() {
    }

    /**
     * Returns the ids in the order of sending. Every key occurs equally often, at random positions. The first messages have each key once, so that
     * Artemis, which pins a group to the consumer of its first message, divides the keys evenly.
     */
    static List<Long> ids(int messagesPerKey) {
        List<Integer> keys = new ArrayList<>(IntStream.range(0, COUNT * messagesPerKey).map(index -> index % COUNT).boxed().toList());
        Collections.shuffle(keys.subList(COUNT, keys.size()), new Random(1));
        long[] sent = new long[COUNT];
        List<Long> ids = new ArrayList<>();
        for (int key : keys) {
            ids.add(COUNT * sent[key]++ + key);
        }
        return ids;
    }

    static int key(long id) {
        return (int) (id % COUNT);
    }

    static long position(long id) {
        return id / COUNT;
    }

    /** The record key or message group. */
    static String name(byte[] message) {
        return "key-" + key(Message.id(message));
    }
}
