package org.milena.web.overview;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * All problems of one kind. The overview shows a summary or the first few, and its count links to a page that lists exactly these entries.
 *
 * @param id      names the list in the URL of that page, and its heading in the bundle {@code ProblemHeadings}
 * @param entries the severe ones first
 * @param summary shown on the overview in place of the entries; null if it shows the first entries
 * @param partial whether the source has cut the list off
 */
record ProblemList(String id, List<Point> entries, String summary, boolean partial) {

    static final int SHOWN = 3;
    private static final String HEADINGS = "ProblemHeadings";

    ProblemList {
        entries = entries.stream().sorted(Comparator.comparing(entry -> !entry.severe())).toList();
    }

    static ProblemList of(String id, Stream<Point> entries) {
        return new ProblemList(id, entries.toList(), null, false);
    }

    static ProblemList of(String id, Point entry) {
        return of(id, Stream.of(entry));
    }

    ProblemList withSummary(String text) {
        return new ProblemList(id, entries, text, partial);
    }

    ProblemList partialIf(boolean isCutOff) {
        return new ProblemList(id, entries, summary, isCutOff);
    }

    boolean isSevere() {
        return !entries.isEmpty() && entries.get(0).severe();
    }

    /** Names the kind of problem. An id from a URL may be unknown, and gets a general heading. */
    String heading() {
        return Texts.of(HEADINGS, Texts.has(HEADINGS, id) ? id : "any");
    }

    /** Returns the lines on the overview. */
    List<Point> lines() {
        if (entries.isEmpty()) {
            return entries;
        }
        if (summary != null) {
            return List.of(new Point(summary, entries.size() == 1 ? entries.get(0).page() : Pages.list(id), isSevere()));
        }
        if (entries.size() <= SHOWN && !partial) {
            return entries;
        }
        String count = Texts.of("Overview", partial ? "more.partial" : "more", heading(), Format.count(entries.size()));
        Point total = new Point(count, Pages.list(id), isSevere());
        return Stream.concat(entries.stream().limit(SHOWN), Stream.of(total)).toList();
    }

    /** Joins the first few names. */
    static String abbreviate(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(SHOWN, names.size()))) + (names.size() > SHOWN ? ", …" : "");
    }
}
