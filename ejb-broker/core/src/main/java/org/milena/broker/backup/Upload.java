package org.milena.broker.backup;

import java.util.List;
import java.util.Map;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.Run;
import org.milena.broker.metadata.Restore;

/**
 * One leader's share of a point. Its packs are in the bucket.
 *
 * @param copies    of the partitions that it could continue
 * @param problem   why one of its partitions is missing or incomplete; empty if none is
 * @param isBehind  it has more records than one round uploads
 * @param isSettled it was fenced before the hold, and had committed all that it had appended
 */
record Upload(Map<PartitionId, Copy> copies, List<Run> runs, Map<Restore.Branch, Boolean> outcomes, long outcomesMs, String problem,
              boolean isBehind, boolean isSettled) {

    static Upload failed(String problem) {
        return new Upload(Map.of(), List.of(), Map.of(), 0, problem, false, false);
    }

    void write(Encoder out) {
        Point.writeCopies(out, copies);
        out.list(runs, run -> run.write(out));
        Point.writeOutcomes(out, outcomes);
        out.number(outcomesMs).text(problem).flag(isBehind).flag(isSettled);
    }

    static Upload read(Decoder in) {
        Map<PartitionId, Copy> copies = Point.readCopies(in);
        List<Run> runs = in.list(() -> Run.read(in));
        Map<Restore.Branch, Boolean> outcomes = Point.readOutcomes(in);
        long outcomesMs = in.number();
        String problem = in.text();
        boolean isBehind = in.flag();
        boolean isSettled = in.flag();
        return new Upload(copies, runs, outcomes, outcomesMs, problem, isBehind, isSettled);
    }
}
