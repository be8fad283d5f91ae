package org.milena.broker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Which segments at the front of a log nobody keeps any longer: below the log start, too old, or too much. */
final class Retention {

    private Retention() {
    }

    /** @param bound nothing that reaches beyond it is taken */
    static List<LogSegment> due(NavigableMap<Long, LogSegment> segments, SegmentedLog log, LogConfig config, long nowMs, long bound)
            throws IOException {
        long confirmedMs = log.clock().confirmed(nowMs);
        List<LogSegment> due = new ArrayList<>();
        long surplus = config.cleanupDelete() && config.retentionBytes() >= 0 ? log.size() - config.retentionBytes() : 0;
        for (Map.Entry<Long, LogSegment> entry : segments.entrySet()) {
            LogSegment segment = entry.getValue();
            Map.Entry<Long, LogSegment> next = segments.higherEntry(entry.getKey());
            long end = next == null ? log.logEndOffset() : next.getKey();
            boolean empty = next == null && segment.size() == 0;
            if (empty || end > bound) {
                break;
            }
            boolean belowStart = end <= log.logStartOffset();
            boolean tooOld = config.cleanupDelete() && config.retentionMs() >= 0
                    && confirmedMs - segment.retentionTimestamp() > config.retentionMs();
            boolean tooMuch = surplus > 0 && surplus >= segment.size();
            if (!belowStart && !tooOld && !tooMuch) {
                break;
            }
            surplus -= segment.size();
            due.add(segment);
        }
        return due;
    }

    /**
     * The segments at the front of a tiered log that its local retention no longer keeps, whether they are uploaded or not. A damaged
     * one is due at once, with those before it, so that the bucket serves its records.
     *
     * @param bound nothing that reaches beyond it is taken
     */
    static List<LogSegment> dueLocally(SegmentedLog log, long nowMs, long bound) throws IOException {
        RemoteLogConfig remote = log.config().remote();
        List<LogSegment> all = List.copyOf(log.segments());
        long surplus = remote.localRetentionBytes() >= 0 ? log.size() - remote.localRetentionBytes() : 0;
        long damagedEnd = log.integrity().damage().stream().mapToLong(DamagedRange::segment).max().orElse(-1) + 1;
        int due = 0;
        for (; due < all.size(); due++) {
            LogSegment segment = all.get(due);
            boolean isActive = due + 1 == all.size();
            long end = isActive ? log.logEndOffset() : all.get(due + 1).baseOffset();
            boolean tooOld = remote.localRetentionMs() >= 0 && nowMs - localTimestamp(segment, nowMs) > remote.localRetentionMs();
            boolean tooMuch = surplus > 0 && surplus >= segment.size();
            boolean isDue = tooOld || tooMuch || segment.baseOffset() < damagedEnd;
            if (isActive && segment.size() == 0 || end > bound || end > log.logStartOffset() && !isDue) {
                break;
            }
            surplus -= segment.size();
        }
        return all.subList(0, due);
    }

    /** The local retention counts from here. A timestamp in the future must not keep a segment on the disk. */
    static long localTimestamp(LogSegment segment, long nowMs) throws IOException {
        long timestamp = segment.retentionTimestamp();
        return timestamp > nowMs ? segment.modifiedMs() : timestamp;
    }
}
