package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HexFormat;
import java.util.List;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.TransactionId;

/** The latest commit in a database, as a file keeps it for the next process. */
record LastCommit(Xid xid, TransactionId id, long timeMs) {

    private static final Logger LOG = System.getLogger(LastCommit.class.getName());

    /** An id from the file, which only a {@linkplain Session#restore session} can interpret. */
    record StoredId(List<String> fields) implements TransactionId {

        /** No server counts as having confirmed it. */
        @Override
        public String server() {
            return "";
        }
    }

    private record StoredXid(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {
    }

    /** Returns null if the text is null or damaged. */
    static LastCommit parse(String text) {
        if (text == null) {
            return null;
        }
        String content = text.substring(text.indexOf(' ') + 1);
        if (!text.equals(withChecksum(content))) {
            LOG.log(Level.WARNING, "The guard's note of the last commit before this start is damaged, so that commit is not checked: " + text);
            return null;
        }
        List<String> words = List.of(content.split(" "));
        String[] parts = words.get(1).split(":", -1);
        Xid xid = new StoredXid(Integer.parseInt(parts[0]), HexFormat.of().parseHex(parts[1]), HexFormat.of().parseHex(parts[2]));
        return new LastCommit(xid, new StoredId(words.subList(2, words.size())), Long.parseLong(words.get(0)));
    }

    String text() {
        return withChecksum(timeMs + " " + Xa.text(xid) + " " + String.join(" ", id.fields()));
    }

    private static String withChecksum(String content) {
        return Integer.toHexString(content.hashCode()) + " " + content;
    }
}
