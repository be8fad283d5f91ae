package org.milena.jdbc;

import java.util.List;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.TransactionId;

/** The latest commit in a database, as a file keeps it for the next process. */
record LastCommit(Xid xid, TransactionId id, long timeMs) {

    /** An id from the file, which only a {@linkplain Session#restore session} can interpret. */
    record StoredId(List<String> fields) implements TransactionId {

        /** No server counts as having confirmed it. */
        @Override
        public String server() {
            return "";
        }
    }

    /** Returns null if there are no words. */
    static LastCommit parse(List<String> words) {
        if (words.isEmpty()) {
            return null;
        }
        return new LastCommit(Xa.parse(words.get(1)), new StoredId(words.subList(2, words.size())), Long.parseLong(words.get(0)));
    }

    List<String> words() {
        return Stream.concat(Stream.of(Long.toString(timeMs), Xa.text(xid)), id.fields().stream()).toList();
    }
}
