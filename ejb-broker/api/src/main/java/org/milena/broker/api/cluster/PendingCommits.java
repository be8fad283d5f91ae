package org.milena.broker.api.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The database commits that a transaction manager has decided and a guarded data source has not completed, as the application servers report them.
 *
 * @param commits oldest first
 * @param omitted the number of further commits, which their servers have counted but not described
 */
public record PendingCommits(List<Commit> commits, int omitted) {

    /** No report. */
    public static final PendingCommits NONE = new PendingCommits(List.of(), 0);

    public PendingCommits {
        commits = List.copyOf(commits);
    }

    /** Returns the commits whose Xid, server or database contains the text, ignoring case. */
    public List<Commit> matching(String text) {
        String search = text.toLowerCase(Locale.ROOT);
        return commits.stream().filter(commit -> Stream.of(commit.xid(), commit.server(), commit.database())
                .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(search))).toList();
    }

    /** Returns the commits of the global transaction that the branch with this Xid belongs to. */
    public List<Commit> ofTransaction(String xid) {
        String formatAndGlobalId = xid.substring(0, xid.lastIndexOf(':') + 1);
        return formatAndGlobalId.isEmpty() ? List.of() : commits.stream().filter(commit -> commit.xid().startsWith(formatAndGlobalId)).toList();
    }

    /**
     * One pending commit. Long texts are truncated.
     *
     * @param server the name of the application server's resource manager
     * @param xid    of the database's branch
     * @param since  when the first attempt began, by the broker's clock
     * @param cause  the latest failure. It can quote data, so it is null unless the caller may read all topics
     */
    public record Commit(String server, String xid, String database, Instant since, String cause) {

        public Commit withoutCause() {
            return new Commit(server, xid, database, since, null);
        }
    }
}
