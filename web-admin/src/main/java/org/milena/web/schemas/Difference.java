package org.milena.web.schemas;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.List;
import org.milena.records.content.PlainText;

/**
 * Two texts side by side, line by line. Long stretches of equal lines are folded.
 *
 * @param changed   whether the texts differ
 * @param shortened whether rows were omitted at the end, or lines were left unaligned, because the texts are very long
 */
public record Difference(List<Row> rows, boolean changed, boolean shortened) {

    static final int MAX_ROWS = 2000;
    /** The time to align lines grows with the square of their number. */
    static final int MAX_ALIGNED_LINES = 5000;
    private static final int CONTEXT_LINES = 8;

    /** A line of one text, numbered from 1. */
    public record Line(int number, String text) {
    }

    /**
     * A row of the table.
     *
     * @param left   null if the line exists only on the right
     * @param right  null if the line exists only on the left
     * @param folded if not 0, the row stands for this many equal lines
     */
    public record Row(Line left, Line right, boolean changed, int folded) {
    }

    /** The lines from {@code left} and {@code right} up to the two ends differ. */
    private record Change(int left, int leftEnd, int right, int rightEnd) {
    }

    public static Difference of(String leftText, String rightText) {
        List<String> left = leftText.lines().toList();
        List<String> right = rightText.lines().toList();
        Change span = span(left, right);
        boolean aligned = Math.max(span.leftEnd() - span.left(), span.rightEnd() - span.right()) <= MAX_ALIGNED_LINES;
        List<Change> changes = aligned ? align(left, right, span) : List.of(span);
        List<Row> rows = new ArrayList<>();
        Change previous = new Change(0, 0, 0, 0);
        for (Change change : changes) {
            addEqual(rows, left, previous, change.left());
            for (int l = change.left(), r = change.right(); (l < change.leftEnd() || r < change.rightEnd()) && rows.size() <= MAX_ROWS; l++, r++) {
                rows.add(new Row(l < change.leftEnd() ? line(left, l, l) : null, r < change.rightEnd() ? line(right, r, r) : null, true, 0));
            }
            previous = change;
        }
        addEqual(rows, left, previous, left.size());
        return new Difference(List.copyOf(rows.subList(0, Math.min(rows.size(), MAX_ROWS))), !changes.isEmpty(), !aligned || rows.size() > MAX_ROWS);
    }

    /** All but the common beginning and end. */
    private static Change span(List<String> left, List<String> right) {
        int start = 0;
        int leftEnd = left.size();
        int rightEnd = right.size();
        while (start < leftEnd && start < rightEnd && left.get(start).equals(right.get(start))) {
            start++;
        }
        while (leftEnd > start && rightEnd > start && left.get(leftEnd - 1).equals(right.get(rightEnd - 1))) {
            leftEnd--;
            rightEnd--;
        }
        return new Change(start, leftEnd, start, rightEnd);
    }

    /** The library reports a replaced line as a deletion and an insertion. Adjacent ones are merged, so that they share rows. */
    private static List<Change> align(List<String> left, List<String> right, Change span) {
        List<Change> changes = new ArrayList<>();
        for (AbstractDelta<String> delta : DiffUtils.diff(left.subList(span.left(), span.leftEnd()), right.subList(span.right(), span.rightEnd()),
                new MyersDiffWithLinearSpace<>()).getDeltas()) {
            int l = span.left() + delta.getSource().getPosition();
            int r = span.right() + delta.getTarget().getPosition();
            Change next = new Change(l, l + delta.getSource().size(), r, r + delta.getTarget().size());
            Change last = changes.isEmpty() ? null : changes.get(changes.size() - 1);
            if (last != null && last.leftEnd() >= l) {
                changes.set(changes.size() - 1, new Change(last.left(), Math.max(last.leftEnd(), next.leftEnd()), Math.min(last.right(), r),
                        Math.max(last.rightEnd(), next.rightEnd())));
            } else {
                changes.add(next);
            }
        }
        return changes;
    }

    private static void addEqual(List<Row> rows, List<String> left, Change after, int end) {
        int hidden = end - after.leftEnd() - 2 * CONTEXT_LINES;
        int l = after.leftEnd();
        while (l < end) {
            if (hidden > CONTEXT_LINES && l == after.leftEnd() + CONTEXT_LINES) {
                rows.add(new Row(null, null, false, hidden));
                l += hidden;
            }
            rows.add(new Row(line(left, l, l), line(left, l, l - after.leftEnd() + after.rightEnd()), false, 0));
            l++;
        }
    }

    private static Line line(List<String> lines, int index, int position) {
        return new Line(position + 1, PlainText.escapeInvisible(lines.get(index)));
    }
}
