package org.milena.jdbc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import javax.transaction.xa.Xid;

/**
 * Keeps the commits that are being repeated in one database for the next process. That process then lists all of them from its start, with their
 * true age, although its transaction manager recovers them one by one. Thread-safe.
 */
final class PendingNotes {

    private final HistoryFile file;
    /** Since when each commit has been pending, by the text of its Xid. */
    private final Map<String, Long> commits = new LinkedHashMap<>();
    private volatile boolean isResumed;

    PendingNotes(String url) {
        this.file = HistoryFile.ofPendingCommits(url);
    }

    /** Passes on the commits of the earlier process, with the time since when each has been pending. Only the first call does anything. */
    void resume(ObjLongConsumer<Xid> action) {
        if (!isResumed) {
            resumeOnce(action);
        }
    }

    private synchronized void resumeOnce(ObjLongConsumer<Xid> action) {
        if (isResumed) {
            return;
        }
        List<String> words = file.readWords();
        for (int i = 0; i < words.size(); i += 2) {
            commits.put(words.get(i), Long.parseLong(words.get(i + 1)));
        }
        Map.copyOf(commits).forEach((xid, sinceMs) -> action.accept(Xa.parse(xid), sinceMs));
        isResumed = true;
    }

    /** Returns since when the commit has been pending, which is earlier than the given time if an earlier process has noted it. */
    synchronized long add(Xid xid, long sinceMs) {
        Long earlier = commits.putIfAbsent(Xa.text(xid), sinceMs);
        if (earlier != null) {
            return earlier;
        }
        save();
        return sinceMs;
    }

    synchronized void remove(Xid xid) {
        if (commits.remove(Xa.text(xid)) != null) {
            save();
        }
    }

    private void save() {
        file.writeWords(commits.entrySet().stream().map(commit -> commit.getKey() + " " + commit.getValue()).toList());
    }
}
