package org.milena.broker.share;

import static org.milena.broker.share.RecordState.ARCHIVING;

import java.util.ArrayList;
import java.util.List;
import org.milena.broker.group.share.state.DeadLetterAttempt;
import org.milena.broker.group.share.state.StateRange;

/** The records of a share-partition that await their dead letters or their copies in the expiry topic. Not thread-safe. */
final class ArchivingRecords {

    private final UnfinishedRecords records;
    private final long storedAttempts;
    private DeadLetterAttempt attempt;
    private long deadLetters;

    /** @param storedAttempts the number of the attempt that the loaded state had, or 0 */
    ArchivingRecords(UnfinishedRecords records, long storedAttempts) {
        this.records = records;
        this.storedAttempts = storedAttempts;
    }

    long storedAttempts() {
        return storedAttempts;
    }

    /** The attempt whose outcome is not known, or null. Every write of the state carries it. */
    DeadLetterAttempt attempt() {
        return attempt;
    }

    void setAttempt(DeadLetterAttempt current) {
        attempt = current;
    }

    long deadLetters() {
        return deadLetters;
    }

    /** A copy of the first archiving run at or after the offset, or else of the very first; null if there is none. */
    Run next(long offset) {
        Run run = records.runs.next(ARCHIVING, offset);
        long first = run == null ? 0 : offset;
        run = run == null ? records.runs.next(ARCHIVING, 0) : run;
        if (run == null) {
            return null;
        }
        Run copy = new Run(Math.max(first, run.first), run.last, ARCHIVING, run.deliveryCount);
        copy.failure = run.failure;
        return copy;
    }

    /** The offsets of a run, and of the later ones that have failed for the same reason. */
    List<StateRange> rangesFrom(Run first, int maxOffsets) {
        List<StateRange> ranges = new ArrayList<>();
        long room = maxOffsets;
        for (Run run = first; run != null && room > 0; run = records.runs.next(ARCHIVING, run.last + 1)) {
            if (run.failure == first.failure) {
                ranges.add(StateRange.available(run.first, Math.min(run.last, run.first + room - 1), run.deliveryCount));
                room -= run.size();
            }
        }
        return ranges;
    }

    /** The copies of these offsets are written, or none are needed. */
    void written(List<StateRange> ranges, int letters) {
        attempt = null;
        deadLetters += letters;
        for (StateRange range : ranges) {
            records.runs.carve(range.firstOffset(), range.lastOffset()).stream().filter(run -> run.state == ARCHIVING).toList()
                    .forEach(records::archived);
        }
    }
}
