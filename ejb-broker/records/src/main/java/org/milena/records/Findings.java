package org.milena.records;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** The first records of a search in its order, so many as are wanted, and no more than memory is set aside for. */
final class Findings {

    /** For a search. */
    static final int MAX_BYTES = 8 << 20;

    private final TreeSet<Message> messages;
    private final int limit;
    private int bytes;
    private boolean shortened;

    /** @param limit so many are wanted at most */
    Findings(Comparator<Message> order, int limit) {
        this.messages = new TreeSet<>(order);
        this.limit = limit;
    }

    synchronized void add(Message message) {
        if (isFull() && messages.comparator().compare(message, messages.last()) > 0) {
            return;
        }
        if (messages.add(message)) {
            bytes += message.bytes();
        }
        while (messages.size() > limit || bytes > MAX_BYTES && messages.size() > 1) {
            shortened |= messages.size() <= limit;
            bytes -= messages.pollLast().bytes();
        }
    }

    /** A record that comes behind {@link #last} changes nothing any more. */
    synchronized boolean isFull() {
        return messages.size() == limit || shortened;
    }

    synchronized Message last() {
        return messages.last();
    }

    /** There were more that were wanted, but they are too long to keep all. */
    synchronized boolean isShortened() {
        return shortened;
    }

    synchronized int size() {
        return messages.size();
    }

    synchronized int bytes() {
        return bytes;
    }

    synchronized List<Message> list() {
        return List.copyOf(messages);
    }
}
